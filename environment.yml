# What the lessons and nbval need, for conda users, in place of make's .venv:
#   conda env create -f environment.yml && conda activate crdtviz
#   crdtviz lab notebooks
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
      - jupyterlab==4.7.0
      - MarkupSafe==3.0.4
      - matplotlib==3.11.2
      - nbformat==5.11.1
      - networkx==3.6.1
      - pycrdt==0.14.13
      - PyYAML==6.0.5
      - nbval==0.11.0
      - pytest==9.2.0
      - pytest-xdist==3.9.0
      - -e .
