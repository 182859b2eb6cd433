# Publishes a commit that has passed CI on GitHub Pages, and attaches the site to the run as a zip for other hosts
# (docs/hosting.md).
name: Publish the site

on:
  workflow_run:
    workflows: [CI]
    types: [completed]
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    # A pull request from a fork's own `main` also matches the branch filter, and must not be published.
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (github.event.workflow_run.conclusion == 'success' && github.event.workflow_run.event != 'pull_request')
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      actions: read
      contents: read
    env:
      COMMIT: ${{ github.event.workflow_run.head_sha || github.sha }}
    steps:
      - name: Require that CI has passed on this commit
        if: github.event_name == 'workflow_dispatch'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          passed=$(gh run list --repo "$GITHUB_REPOSITORY" --workflow ci.yml --commit "$COMMIT" --status success --json databaseId --jq length)
          if [ "$passed" -eq 0 ]; then
            echo "::error::CI has not passed on $COMMIT. Run the workflow CI first."
            exit 1
          fi
      - uses: actions/checkout@v7
        with:
          ref: ${{ env.COMMIT }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run site
      - uses: actions/upload-artifact@v7
        with:
          path: ringside-site.zip
          archive: false # already a zip
      - run: unzip -q ringside-site.zip -d _site
      - uses: actions/upload-pages-artifact@v5

  deploy:
    needs: build
    concurrency: pages
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
