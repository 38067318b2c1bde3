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
# When make creates the environment, it writes the clone's folder into this file. It removes no other environment.
OURS := $(VENV)/.installed
# The packages are installed in four stages, each of which adds to the one before and leaves a stamp file.
LESSONS := $(VENV)/.installed-lessons
NBVAL := $(VENV)/.installed-nbval
TESTS := $(VENV)/.installed-tests
SITE := $(VENV)/site/.installed
# A stage that was interrupted leaves such a file instead, and any package may then be incomplete.
UNFINISHED := $(VENV)/.installed-*.unfinished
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

# Only one make may change the environment at a time. The lock lasts as long as the shell, however that ends.
define LOCK
exec 9<.; \
if $(PYTHON) -c 'import fcntl; fcntl.flock(9, fcntl.LOCK_EX | fcntl.LOCK_NB)' 2>&1 | grep -q BlockingIOError; then \
  echo "Another make is installing into $(VENV): wait until it has finished, and run make again." >&2; exit 1; fi
endef

PIP := $(BIN) -m pip install --quiet --disable-pip-version-check
# The pins for build tools are passed in a variable, because an old pip does not know --build-constraint.
PINNED_PIP := PIP_BUILD_CONSTRAINT=$(CONSTRAINTS) $(PIP) --only-binary=:all: --constraint $(CONSTRAINTS)
# pip's error is the same for a version that does not exist and for an index that it cannot reach, but its log is not.
LACKS_A_PIN := $(PINNED_PIP) --dry-run --no-input --retries 0 -vvv "$$@" 2>&1 | awk \
  '/DistributionNotFound/ { lacks = 1 } /Could not fetch URL/ && !/: 404 / { cut = 1 } END { exit cut || !lacks }'

# A stage is: $(START); add ARGUMENTS OF PIP; $(FINISH). After an interruption, it installs all its packages again.
define START
$(LOCK); \
trap 'echo "The installation was interrupted: run make again." >&2; exit 130' INT; \
repair=$$(ls $(UNFINISHED) >/dev/null 2>&1 && echo --force-reinstall); \
add() { \
  $(PINNED_PIP) $$repair "$$@" && return; \
  if $(LACKS_A_PIN); then \
    echo "The package index lacks a version in $(CONSTRAINTS), so pip now tries without that file ..." >&2; \
    $(PIP) --prefer-binary $$repair "$$@" && return; \
  fi; \
  [ "$$repair" ] || rm $@.unfinished; \
  exit 1; }; \
mkdir -p $(@D) && touch $@.unfinished
endef
FINISH = rm -f $@.unfinished && touch $@

.DEFAULT_GOAL := help
.PHONY: help lab edit test test-all eslint nbval fuzz site handouts slides worksheets links notebooks pictures bench mutants check lock clean
.PHONY: has-node environment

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

# With -rs, pytest lists only the skipped tests, because tests/failures.py lists the failed ones.
test: $(TESTS) ## Run the quick tests, the replay of the lessons, the linter and the type checker
	@$(PYTEST) -rs -m "not everyday and not slow" $(ARGS_ALL)

test-all: $(NODE_TOOLS) $(SITE) ## Run all tests, also those of other Pythons, clients and installations, and the web site
	@$(PYTEST) -rs $(ARGS_ALL)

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

clean: ## Remove all caches, and the environment if make has created it
	@$(LOCK); if [ -e $(OURS) ]; then rm -rf $(VENV); else rm -f $(LESSONS); fi
	rm -rf node_modules build dist test-results .pytest_cache .ruff_cache .mypy_cache .hypothesis
	find crdtviz notebooks tests tools -name __pycache__ -type d -prune -exec rm -rf {} +

has-node:
	@found=$$(node --version 2>/dev/null) || found=missing; major=$${found%%.*}; [ "$${major#v}" -ge 26 ] 2>/dev/null || { \
		echo "This command needs Node.js 26 or newer, and 'node' is $$found: install it from https://nodejs.org" >&2; exit 1; }

$(NODE_TOOLS): package.json package-lock.json | has-node
	@npm ci --loglevel=error

# An environment whose Python is gone or too old, or that was moved or copied, would fail later with unclear errors.
IS_USABLE := $(BIN) $(IS_NEW_ENOUGH) && { [ ! -e $(OURS) ] || [ "$$(cat $(OURS))" -ef . ]; }
ifeq (yes,$(shell { $(IS_USABLE); } 2>/dev/null && echo yes))
$(LESSONS): $(wildcard $(UNFINISHED))
else
$(LESSONS): environment
endif

environment:
	@[ -e $(OURS) ] || [ ! -e $(VENV) ] || { echo "$(VENV) has no Python 3.14 or newer, and make has not created it: \
	rename or delete it, and run make again" >&2; exit 1; }
	@$(CHECK_PYTHON)
	@$(LOCK); rm -rf $(VENV) && mkdir $(VENV) && pwd > $(OURS) && $(PYTHON) -m venv --without-pip $(VENV)

# __init__.py has the version number, which pip records.
# pip is upgraded first: an older one is much slower, and cannot pin the versions of the tools that build a package.
$(LESSONS): pyproject.toml crdtviz/__init__.py $(CONSTRAINTS)
	@$(START); \
	echo "Setting up $(VENV) with the packages for the lessons (once; about a minute) ..."; \
	$(BIN) -m ensurepip --default-pip >/dev/null; \
	add 'pip>=25.3'; \
	add -e '.[lessons]'; \
	mkdir -p $(PACKAGE_PATH) && ln -sfn ../../crdtviz $(PACKAGE_PATH)/crdtviz; \
	$(FINISH)

$(NBVAL): $(LESSONS)
	@$(START); \
	echo "Adding nbval to $(VENV) (once) ..."; \
	add -e '.[lessons,nbval]'; \
	$(FINISH)

# pip would not remove old versions from a folder that is its --target.
$(TESTS): $(NBVAL)
	@$(START); \
	echo "Adding the tools for tests and teaching material to $(VENV) (once) ..."; \
	add -e '.[lessons,test]'; \
	rm -rf $(VENV)/published $(VENV)/site; \
	add --no-deps --target $(VENV)/published $$(sed -n '/^published/,/^]/s/ *"\(.*\)",/\1/p' pyproject.toml); \
	$(FINISH)

$(SITE): $(TESTS)
	@$(START); \
	rm -rf $(@D)/*; \
	add --no-deps --target $(@D) $$(sed -n '/^site = /,/^]/s/ *"\(.*\)",/\1/p' pyproject.toml); \
	$(FINISH)
