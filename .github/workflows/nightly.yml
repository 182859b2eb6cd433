# The nightly tier of the tests (docs/testing.md), divided among several runners.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: The first seed of the run to repeat. Leave it empty for new seeds.

permissions:
  contents: read

jobs:
  # The runners share one seed, so that their parts of the swarm do not overlap.
  seed:
    runs-on: ubuntu-latest
    outputs:
      seed: ${{ steps.draw.outputs.seed }}
    steps:
      - id: draw
        env:
          SEED: ${{ inputs.seed }}
        run: echo "seed=${SEED:-$(shuf -i 1000000-2000000000 -n 1)}" >>"$GITHUB_OUTPUT"

  test:
    needs: seed
    runs-on: ubuntu-latest
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        include:
          - { only: "e2e", shard: 1/4 }
          - { only: "e2e", shard: 2/4 }
          - { only: "e2e", shard: 3/4 }
          - { only: "e2e", shard: 4/4 }
          - { only: "swarm", shard: 1/3 }
          - { only: "swarm", shard: 2/3 }
          - { only: "swarm", shard: 3/3 }
          - { only: "unit,types,lint,imports,dead,rules", shard: 1/1 }
          - { only: "build,smoke,browser,components,package,firefox,sqlite,torture", shard: 1/1 }
          - { only: "sweep,differential", shard: 1/1 }
          - { only: "build,soak,commands", shard: 1/1 }
          - { only: "orca", shard: 1/1 }
          - { only: "wine", shard: 1/1 }
    container:
      image: node:26-bookworm # Ubuntu has Chromium and Firefox only as snaps
      options: --init --ipc=host
    env:
      HOME: /root # Firefox does not start as root in another user's home
      SEED: ${{ needs.seed.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the benchmarks build an earlier commit
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: bash .ci/install --nightly
      - run: npm run test:nightly -- --seed "$SEED" --only ${{ matrix.only }} --shard ${{ matrix.shard }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ strategy.job-index }}
          path: test-results
          if-no-files-found: ignore
