#!/usr/bin/env bash
# Runs the simulator's tests, the lab suites on other seeds, and the fuzzer, all in a release build.
source .ci/common.sh

RAFTLABS_SUITES=$(seq -s , "$last_lesson")
export RAFTLABS_SUITES RAFTLABS_ALSO=SimulationTests,LinearizabilityTests,fuzz
options=(-c release -Xswiftc -enable-testing -debug-info-format none --scratch-path .build/release-tests)

step "A seed gives the same run as in a debug build"
swift_test "${options[@]}" --filter 'SimulationTests|LinearizabilityTests'

step "The solutions pass on other seeds"
export RAFTLABS_SEED_BASE=100000
RAFTLABS_SEEDS=40 swift_test "${options[@]}" --skip-build --filter 'Lab\.' --skip KeyValueLab
# A run of lesson 6 has ten times as many events.
RAFTLABS_SEEDS=8 swift_test "${options[@]}" --skip-build --filter 'KeyValueLab\.'

step "Decoders accept any bytes"
"$(swift build "${options[@]}" --show-bin-path)/fuzz" --inputs 10000000 --seed 1
