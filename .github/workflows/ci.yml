name: CI
on:
  push:
    branches: [main]
  pull_request:
  # Every run does the release check, with one job for each stage. Scheduled and manual runs add the soak.
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    name: ${{ matrix.stage }}
    runs-on: ubuntu-latest
    # Use the Debian image, because Ubuntu provides Chromium only as a snap.
    container: swift:6.3.1-bookworm
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, tests, student, labs, reports, fairness, bugs, instructor, builder, cluster, website]
    steps:
      - uses: actions/checkout@v6
        with:
          # Fetch the full history, which has the latest release.
          fetch-depth: 0
      - if: matrix.stage == 'lint'
        uses: actions/setup-node@v6
        with:
          node-version: 22
      - run: .ci/run ${{ matrix.stage }}

  soak:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    name: soak ${{ matrix.stage }}
    runs-on: ubuntu-latest
    container: swift:6.3.1-bookworm
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        stage:
          [tests, labs, reports, fairness, bugs, instructor, cluster, website, journey, portability, toolchain]
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - run: .ci/run soak ${{ matrix.stage }}

  # The README's link installs the newest release, so the README's commands also run on that.
  newest-swift:
    runs-on: ubuntu-latest
    container: swift:latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      # The checkout belongs to the runner's user, and not to the container's.
      - run: git config --global --add safe.directory "$PWD"
      - run: swift --version
      - run: RAFTLABS_TOOLS=1 swift test
      - run: swift run lab test all --reference
      - run: .ci/run toolchain
      - run: swift run lab start 1
      - run: (swift run lab test 1 || true) | grep "Fill hole 1.1 first"

  macos:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 75
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-26, xcode-27]
    steps:
      - uses: actions/checkout@v6
      - run: swift --version
      - run: RAFTLABS_TOOLS=1 swift test
      - run: swift run lab test 1 --reference
      # The untouched lab fails. Unlike the reference solution, it is built with coverage counters.
      - run: (swift run lab test 1 || true) | grep "Fill hole 1.1 first"
      - name: A trap is reported with its location
        run: |
          cp Sources/1-LeaderElection/*.swift Labs/1-LeaderElection/
          sed -i '' 's|^    !groups.isEmpty|precondition(groups.count != 2); return &|' Labs/1-LeaderElection/Quorum.swift
          (swift run lab test 1 || true) | grep "Location:"
      # .ci/run needs GNU tools, so the stage runs in the checkout itself.
      - run: CI_WORK=$RUNNER_TEMP bash .ci/stages/toolchain.sh
