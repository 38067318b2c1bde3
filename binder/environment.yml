# What Binder installs: what the notebooks need, without the tools of the tests.
name: crdtviz
channels:
  - conda-forge
dependencies:
  - python=3.14  # the reason is in docs/install.md
  - pip
  - pip:
      # Because of this line, repo2docker copies the repository before it installs. The path starts at this folder.
      - -c constraints.txt
      - beautifulsoup4
      - ipykernel
      - ipython
      - ipywidgets
      - Jinja2
      - jupyter-core
      - jupyter-server
      - jupyterlab
      - MarkupSafe
      - matplotlib
      - nbformat
      - networkx
      - notebook  # Binder comes with an older one, which does not accept this JupyterLab
      - pillow
      - pip  # postBuild needs one that knows --build-constraint
      - py-landlock
      - pycrdt
      - PyYAML
      - pyzmq
      - tornado
      - traitlets
