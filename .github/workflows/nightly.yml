# This workflow has never run.
name: Nightly search

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  search:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The totals are kept by the last commit that changed the server.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/cache/restore@v6
        with:
          path: checks/seeds.tsv
          key: seeds-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: seeds-
      - run: make simulate MINUTES=300
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: checks/seeds.tsv
          key: seeds-${{ github.run_id }}-${{ github.run_attempt }}
      - name: Show the totals and the failing seeds
        if: always()
        run: sed 's/^/    /' checks/seeds.tsv checks/failing-seeds.txt >>"$GITHUB_STEP_SUMMARY"
