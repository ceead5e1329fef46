#!/usr/bin/env bash
# Executes the scenarios with coverage counters, and checks that the committed lines are those that ran.
source .ci/common.sh

RAFTLABS_VARIANT=scenario-code swift_test --scratch-path "$CI_WORK/build"
grep -q 'the lines that its events execute" passed' "$CI_WORK/tests.txt" || fail "the code was not compared"
