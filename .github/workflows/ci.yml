name: CI
on:
  push:
    branches: [main]
  pull_request:
  # Scheduled and manual runs execute every stage. Other runs execute those that the change affects most.
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  plan:
    runs-on: ubuntu-latest
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - id: list
        env:
          RAFTLABS_CI_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
          ALL: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'all' || '' }}
        run: echo "stages=$(.ci/run list ${ALL:+"$ALL"})" >>"$GITHUB_OUTPUT"

  linux:
    needs: plan
    name: ${{ matrix.stage }}
    runs-on: ubuntu-latest
    # Use the Debian image, because Ubuntu provides Chromium only as a snap.
    container: swift:6.3.1-bookworm
    timeout-minutes: ${{ startsWith(matrix.stage, 'mutate') && 240 || 75 }}
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.plan.outputs.stages) }}
    steps:
      - uses: actions/checkout@v6
        with:
          # Fetch the full history, because two stages test against earlier releases.
          fetch-depth: 0
      - if: matrix.stage == 'lint'
        uses: actions/setup-node@v6
        with:
          node-version: 22
      - run: .ci/run ${{ matrix.stage }}

  macos:
    runs-on: macos-26
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - run: swift --version
      - run: swift test
      - run: swift run lab test 1 --reference
      # The untouched lab fails. Unlike the reference solution, it is built with coverage counters.
      - run: (swift run lab test 1 || true) | grep "Fill hole 1.1 first"
      - name: A trap is reported with its location
        run: |
          cp Sources/1-LeaderElection/*.swift Labs/1-LeaderElection/
          sed -i '' 's|^    !groups.isEmpty|precondition(groups.count != 2); return &|' Labs/1-LeaderElection/Quorum.swift
          (swift run lab test 1 || true) | grep "Location:"
