# What the lessons and nbval need, for conda users, in place of make's .venv:
#   conda env create -f environment.yml && conda activate crdtviz
#   crdtviz lab
name: crdtviz
channels:
  - conda-forge
dependencies:
  - python=3.15
  - pip
  - pip:
      - -c binder/constraints.txt  # the versions; remove this line if pip cannot get one of them
      - jupyterlab
      - ipywidgets
      - matplotlib
      - networkx
      - nbval
      - -e .[lessons,nbval]
