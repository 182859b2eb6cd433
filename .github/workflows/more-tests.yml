# `npm test` on the systems that users have, and the whole CI tier in shards. Publishing the site does not wait for them.
name: More tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: more-tests-${{ github.ref }}
  cancel-in-progress: true

jobs:
  systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest, ubuntu-latest]
        node: ["26", latest]
        exclude:
          - { os: ubuntu-latest, node: "26" } # CI has it
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
      - run: npm test

  long:
    runs-on: ubuntu-latest
    timeout-minutes: 90 # the tests stop themselves after 80, and then report what was running
    strategy:
      fail-fast: false
      matrix:
        shard: [1/3, 2/3, 3/3]
    container:
      image: node:26-bookworm # Ubuntu has Chromium and Firefox only as snaps
      options: --init --ipc=host
    env:
      HOME: /root # Firefox does not start as root in another user's home
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: bash .ci/install
      - run: npm test -- --tier ci --shard ${{ matrix.shard }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ strategy.job-index }}
          path: test-results
          if-no-files-found: ignore
