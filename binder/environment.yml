# What Binder installs: what the notebooks need, without the tools of the tests.
# The versions are those of pyproject.toml; tests/project/test_setup.py fails when they disagree.
name: crdtviz
channels:
  - conda-forge
dependencies:
  - python=3.12
  - pip
  - pip:
      - ipykernel==7.4.0  # Binder comes with 7.0.1, in which a cell now and then waits forever
      - ipywidgets==8.1.9
      - Jinja2==3.1.6
      - jupyterlab==4.7.0
      - MarkupSafe==3.0.4
      - matplotlib==3.11.2
      - nbformat==5.11.1
      - networkx==3.6.1
      - notebook==7.7.0  # Binder comes with an older one, which does not accept this JupyterLab
      - pycrdt==0.14.13
      - PyYAML==6.0.5
