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
        debian: [12, 13]  # with Python 3.11 and 3.13
    runs-on: ubuntu-latest
    container: debian:${{ matrix.debian }}
    timeout-minutes: 120
    steps:
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - if: github.event_name != 'schedule'
        run: .ci/run
      - if: github.event_name == 'schedule'
        run: .ci/run all
      - name: Keep the figures that have changed
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: changed-figures-debian-${{ matrix.debian }}
          path: test-results/nbval
          if-no-files-found: ignore
  newest:
    # Users of pip and hubs get versions that binder/constraints.txt does not list yet.
    if: github.event_name == 'workflow_dispatch' || (github.event_name == 'schedule' && !github.event.repository.fork)
    runs-on: ubuntu-latest
    container: python:3
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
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
