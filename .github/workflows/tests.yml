# For maintainers: run .ci/run on every push. Once a week, run all tests, and replay the lessons with the newest
# versions of Python and of all packages. The web site does not wait for this.
name: tests
on:
  push:
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    # These tests also check the form of our own lessons, which a teacher's fork need not keep.
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    strategy:
      fail-fast: false
      matrix:
        python: ["3.14", "3.15"]
    runs-on: ubuntu-latest
    container: python:${{ matrix.python }}
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0  # a test opens a lesson of an earlier release
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - if: github.event_name != 'schedule'
        run: .ci/run
      - if: github.event_name == 'schedule'
        run: .ci/run all
      - name: Keep the screenshots of failed tests, and the figures that have changed
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-python-${{ matrix.python }}
          path: test-results
          if-no-files-found: ignore
  newest:
    # Users of pip and hubs get versions that binder/constraints.txt does not list yet.
    if: github.event_name == 'workflow_dispatch' || (github.event_name == 'schedule' && !github.event.repository.fork)
    runs-on: ubuntu-latest
    container: python:3
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: make nbval CONSTRAINTS=/dev/null
      - name: Keep the figures that have changed
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: changed-figures-newest
          path: test-results/nbval
          if-no-files-found: ignore
