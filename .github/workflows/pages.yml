# For teachers: replay the lessons with nbval, and build the web site. The site of main is published once
# "GitHub Actions" is chosen under Settings, Pages.
name: lessons and web site
on:
  push:
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
# One run at a time for a branch, so that an older site never replaces a newer one.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
jobs:
  build:
    runs-on: ubuntu-latest
    container: python:3.15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Replay the lessons with nbval
        run: make nbval ARGS=notebooks
      - name: Keep the figures that have changed
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: changed-figures
          path: test-results/nbval
          if-no-files-found: ignore
      - name: Build the web site
        run: make site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site
  publish:
    if: github.ref == 'refs/heads/main' && github.event.repository.has_pages
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.published.outputs.page_url }}
    steps:
      - id: published
        uses: actions/deploy-pages@v5
