# The tests that must pass before the site is published. more-tests.yml runs the rest of the CI tier (docs/testing.md).
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch: # a new fork has had no push, and its site is published only after CI

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    container:
      image: node:26-bookworm # Ubuntu has Chromium only as a snap
      options: --init --ipc=host
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm test
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: test-results
          if-no-files-found: ignore
