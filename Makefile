# Two commands are all a learner needs: `make lab` and `make test`. Both build .venv where it is missing.

# The interpreter for a new .venv. On many systems, python3 stays older than a Python that was installed later.
# Another one: make lab PYTHON=python3.14
PYTHON ?= $(if $(shell command -v python3.15 2>/dev/null),python3.15,python3)
# A package index that does not answer is asked again, for about two minutes.
export PIP_RETRIES ?= 9
# Tests start Python hundreds of times: let it keep compiled modules, even where a container image turns that off.
unexport PYTHONDONTWRITEBYTECODE
# Arguments for JupyterLab, pytest or the check: make lab ARGS=--no-browser
ARGS ?=
# The versions to install. For the newest ones: make clean, and then make nbval CONSTRAINTS=/dev/null
CONSTRAINTS := binder/constraints.txt

VENV := .venv
BIN := $(VENV)/bin/python
# The environment is set up in four stages, each of which adds to the one before and leaves a stamp file.
LESSONS := $(VENV)/.installed
NBVAL := $(VENV)/.installed-nbval
TESTS := $(VENV)/.installed-tests
SITE := $(VENV)/site/.installed
# This file exists while pip runs. If it is still there later, pip was interrupted, and a package may be incomplete.
INSTALLING := $(VENV)/.installing
# npm writes this file when it has installed the tools in package.json.
NODE_TOOLS := node_modules/.package-lock.json
# The tests of a file stay in one process, so that they share its set-up.
PYTEST := $(BIN) -m pytest -n 2 --dist loadfile --no-loadscope-reorder
# Lets kernels import crdtviz without the .pth file in .venv. Python skips that file if macOS has marked it as hidden.
# The folder has only a link to the package. With the whole clone on the path, a student's tools.py would be hidden.
PACKAGE_PATH := $(VENV)/package
IN_CLONE := PYTHONPATH="$$PWD/$(PACKAGE_PATH)$${PYTHONPATH:+:$$PYTHONPATH}"

IS_NEW_ENOUGH := -c 'import sys; sys.exit(sys.version_info < (3, 14))'
# One sentence for each requirement that may be missing, with its remedy.
define CHECK_VERSION
$(PYTHON) $(IS_NEW_ENOUGH) 2>/dev/null || { found=$$($(PYTHON) -V 2>/dev/null) || found=missing; \
echo "crdtviz needs Python 3.14 or newer, and '$(PYTHON)' is $$found: \
install Python 3.15 (see docs/install.md), or set PYTHON to its path" >&2; exit 1; }
endef
define CHECK_PYTHON
$(CHECK_VERSION); \
$(PYTHON) -c 'import venv, ensurepip' 2>/dev/null || { echo "'$(PYTHON)' comes without its venv module: \
install it (on Debian and Ubuntu: sudo apt install $(notdir $(PYTHON))-venv) and run make again" >&2; exit 1; }
endef

ON_INTERRUPT := trap 'echo "The installation was interrupted: run make again." >&2; exit 130' INT
PIP := $(BIN) -m pip install --quiet --disable-pip-version-check
# Installs the pinned versions, and tries again without pins if that fails. It is used as: $(INSTALL) ARGUMENTS
# The pins for build tools are passed in a variable, because an old pip does not know --build-constraint.
define INSTALL
$(ON_INTERRUPT); \
install_packages() { \
  touch $(INSTALLING); \
  PIP_BUILD_CONSTRAINT=$(CONSTRAINTS) $(PIP) --only-binary=:all: --constraint $(CONSTRAINTS) "$$@" || { \
    echo "pip could not install the versions in $(CONSTRAINTS), so it now tries without them ..." >&2; \
    $(PIP) --prefer-binary "$$@"; }; \
  result=$$?; \
  rm $(INSTALLING); \
  return $$result; }; \
install_packages
endef

.DEFAULT_GOAL := help
.PHONY: help lab edit test test-all eslint nbval fuzz site handouts slides worksheets links notebooks pictures bench mutants check lock clean
.PHONY: has-node stale

# `make lab -- --no-browser` works too: make treats words after `--` as goals, and words with a `=` as
# variables. Both are passed on, and these goals do nothing.
TAKES_ARGS := lab edit test test-all nbval fuzz check links notebooks bench mutants lock
ifneq (,$(filter $(TAKES_ARGS),$(firstword $(MAKECMDGOALS))))
GOALS_AFTER := $(filter-out $(TAKES_ARGS) clean help,$(MAKECMDGOALS))
ARGS_ALL := $(or $(ARGS),$(GOALS_AFTER) $(filter --%,$(MAKEOVERRIDES)))
.DEFAULT:
	@:
else
ARGS_ALL := $(ARGS)
endif

# One word for the shell, in which the & of an address would end the command. What has quotes already stays as it is.
quoted = $(if $(filter-out '%' "%",$(1)),'$(subst ','\'',$(strip $(1)))',$(1))

help: ## Show this list
	@echo "make lab     needs only Python 3.14 or newer with venv; so does make test."
	@echo
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/\1|\2/p' Makefile | while IFS='|' read -r name text; do printf '  make %-10s %s\n' "$$name" "$$text"; done
	@echo
	@echo "Arguments pass through: make lab ARGS=--no-browser, or make lab -- --no-browser"

lab: $(LESSONS) ## Open your copies of the lessons, in crdtviz-lessons, in JupyterLab
	@$(IN_CLONE) $(BIN) -m crdtviz lab $(ARGS_ALL)

edit: $(LESSONS) ## Open the lessons themselves, in notebooks, to change the course
	@$(IN_CLONE) $(BIN) -m crdtviz lab notebooks $(ARGS_ALL)

test: $(TESTS) ## Run the tests: unit, records, notebooks, browser
	@$(PYTEST) -m "not slow" $(ARGS_ALL)

test-all: $(NODE_TOOLS) $(SITE) ## Run all slow tests too: other Pythons, clients and installations, and the web site
	@$(PYTEST) $(ARGS_ALL)

eslint: $(NODE_TOOLS) ## Check the scripts of the pictures and widgets; needs Node.js
	@node_modules/.bin/eslint --config .ci/eslint.config.cjs

# nbval_plugin.py chooses the notebooks, unless ARGS names some. Without -rN, pytest would print each difference twice in CI.
nbval: $(NBVAL) ## Run all lessons and exercises, and compare their outputs with the stored ones
	@$(IN_CLONE) $(PYTEST) -rN --nbval $(ARGS_ALL)

fuzz: $(TESTS) ## Test with random input and classes for some minutes
	@$(BIN) -m pytest -n 2 tests/test_fuzz.py --hypothesis-profile=fuzz $(ARGS_ALL)

site: has-node $(SITE) ## Write the whole course as a web site into build/site; needs Node.js
	@$(BIN) -m tools.site.build build/site

handouts: $(TESTS) ## Write only its pages, into build/handouts
	@$(BIN) -m tools.site.handouts build/handouts

slides: $(TESTS) ## Write slides and notes for four classes; ARGS='https://…' is where students open the lessons
	@$(BIN) -m tools.slides.build build/slides $(call quoted,$(ARGS))

worksheets: $(TESTS) ## Write a sheet to print for each lesson, and the answers; ARGS=letter for US paper
	@$(BIN) -m tools.worksheets.build build/worksheets $(call quoted,$(ARGS))

links: ## Print the links that open the lessons on Binder; with ARGS=https://…, on that JupyterHub too
	@$(CHECK_VERSION)
	@$(PYTHON) -m tools.shared.links $(call quoted,$(ARGS_ALL))

notebooks: $(TESTS) ## Execute the lessons and exercises again, in place
	@$(IN_CLONE) $(BIN) -m tests.notebooks.execute $(ARGS_ALL)

pictures: $(TESTS) ## Draw the manual's timelines again; ARGS=animation also records the README's animation
	@$(BIN) -m tests.tools.pictures $(ARGS)

bench: $(TESTS) ## Measure how long users wait, and write it into docs/benchmarks.md
	@$(BIN) -m tests.benchmarks.benchmark $(ARGS_ALL)

mutants: $(TESTS) ## Mutation testing: print small faults that no test notices
	@PYTHONHASHSEED=1 $(BIN) -m tests.tools.mutants $(ARGS_ALL)

check: $(LESSONS) ## Check every version against the published cases
	@$(BIN) -m crdtviz check $(ARGS_ALL)

# Needs only uv, so that it also works when pyproject.toml no longer allows the pinned versions.
lock: ## Renew the versions in binder/constraints.txt; ARGS='--upgrade-package ipython' renews only one
	@[ -e $(VENV)/bin/uv ] || $(MAKE) --no-print-directory $(TESTS)
	@$(BIN) -m uv pip compile pyproject.toml --all-extras --universal --python-version 3.14 --quiet \
		--no-annotate --custom-compile-command 'make lock' --output-file $(CONSTRAINTS) $(or $(strip $(ARGS_ALL)),--upgrade)

clean: ## Remove the environment and all caches
	rm -rf $(VENV) node_modules build dist test-results .pytest_cache .ruff_cache .mypy_cache .hypothesis
	find crdtviz notebooks tests tools -name __pycache__ -type d -prune -exec rm -rf {} +

has-node:
	@found=$$(node --version 2>/dev/null) || found=missing; major=$${found%%.*}; [ "$${major#v}" -ge 26 ] 2>/dev/null || { \
		echo "This command needs Node.js 26 or newer, and 'node' is $$found: install it from https://nodejs.org" >&2; exit 1; }

$(NODE_TOOLS): package.json package-lock.json | has-node
	@npm ci --loglevel=error

# The first stamp holds the folder that the environment was built for. An environment that is unfinished, that was moved
# or copied, or whose interpreter is gone or too old would fail later with unclear errors: build it again.
ifneq (yes,$(shell { [ "$$(cat $(LESSONS))" -ef . ] && [ ! -e $(INSTALLING) ] && $(BIN) $(IS_NEW_ENOUGH); } 2>/dev/null && echo yes))
$(LESSONS): stale
stale:
	@$(CHECK_PYTHON)
	@rm -rf $(VENV)
endif

# __init__.py has the version number, which pip records.
# pip is upgraded first: an older one is much slower, and cannot pin the versions of the tools that build a package.
$(LESSONS): pyproject.toml crdtviz/__init__.py $(CONSTRAINTS)
	@[ -e $(BIN) ] || { $(CHECK_PYTHON); }
	@echo "Setting up $(VENV) with the packages for the lessons (once; about a minute) ..."
	@$(ON_INTERRUPT); [ -e $(BIN) ] || $(PYTHON) -m venv $(VENV)
	@$(INSTALL) 'pip>=25.3'
	@$(INSTALL) -e '.[lessons]'
	@mkdir -p $(PACKAGE_PATH) && ln -sfn ../../crdtviz $(PACKAGE_PATH)/crdtviz
	@pwd > $@

$(NBVAL): $(LESSONS)
	@echo "Adding nbval to $(VENV) (once) ..."
	@$(INSTALL) -e '.[lessons,nbval]'
	@touch $@

# The two folders may hold old versions, which pip would not remove.
$(TESTS): $(NBVAL)
	@echo "Adding the tools for tests and teaching material to $(VENV) (once) ..."
	@$(INSTALL) -e '.[lessons,test]'
	@rm -rf $(VENV)/published $(VENV)/site
	@$(INSTALL) --no-deps --target $(VENV)/published \
		$$(sed -n '/^published/,/^]/s/ *"\(.*\)",/\1/p' pyproject.toml)
	@touch $@

$(SITE): $(TESTS)
	@rm -rf $(@D)
	@$(INSTALL) --no-deps --target $(@D) \
		$$(sed -n '/^site = /,/^]/s/ *"\(.*\)",/\1/p' pyproject.toml)
	@touch $@
