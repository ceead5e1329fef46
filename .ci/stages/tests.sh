#!/usr/bin/env bash
# Runs the README's complete test command, with a browser.
source .ci/common.sh

need_browser || true
need zip zip || true
need unzip unzip || true
if is_soak; then export RAFTLABS_FULL_SIZE=1; fi
swift_test

step "The Pages workflow deploys only if the repository asks for it"
python3 -m unittest discover --start-directory .ci/tests

is_soak || exit 0
step "The benchmarks run"
swift run lab bench --runs 1

export RAFTLABS_SUITES=${lessons// /,} RAFTLABS_ALSO=SimulationTests,LinearizabilityTests,fuzz
options=(-c release -Xswiftc -enable-testing -debug-info-format none --scratch-path .build/release-tests)

step "A seed gives the same run in a release build"
swift_test "${options[@]}" --filter 'SimulationTests|LinearizabilityTests'

step "The solutions pass on other seeds"
export RAFTLABS_SEED_BASE=100000
RAFTLABS_SEEDS=40 swift_test "${options[@]}" --skip-build --filter 'Lab\.' --skip KeyValueLab
# A run of lesson 6 has ten times as many events.
RAFTLABS_SEEDS=8 swift_test "${options[@]}" --skip-build --filter 'KeyValueLab\.'

step "Decoders accept any bytes"
"$(swift build "${options[@]}" --show-bin-path)/fuzz" --inputs 10000000 --seed 1
