# For conda users, in place of make's .venv:
#   conda env create -f environment.yml && conda activate crdtviz
#   pip install --no-deps -e . && crdtviz lab notebooks
# The versions are those of pyproject.toml; tests/project/test_setup.py fails when they disagree.
name: crdtviz
channels:
  - conda-forge
dependencies:
  - python=3.12
  - pip
  - pip:
      - ipykernel==7.4.0
      - ipywidgets==8.1.9
      - Jinja2==3.1.6
      - jupyterlab==4.6.6
      - MarkupSafe==3.0.4
      - matplotlib==3.11.2
      - nbformat==5.11.1
      - networkx==3.6.1
      - pycrdt==0.14.13
      - PyYAML==6.0.4
      - automerge==1.0.0rc1
      - axe-playwright-python==0.1.8
      - codespell==2.4.3
      - crdt-merge==0.11.0
      - hypothesis==6.170.17
      - import-linter==2.18
      - jupyter-repo2docker==2026.4.0
      - loro==1.19.0
      - mypy==2.4.1
      - nbclient==0.11.0
      - nbconvert==7.17.2
      - nbval==0.11.0
      - notebook==7.6.5
      - packaging==26.4
      - pillow==13.0.0
      - playwright==1.65.2
      - pytest==9.2.0
      - pytest-xdist==3.8.0
      - ruff==0.17.6
      - uv==0.13.15
      - websocket-client==1.9.2
