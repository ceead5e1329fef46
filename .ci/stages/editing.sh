#!/usr/bin/env bash
# Checks the student's edit cycle: `lab start` in a terminal, `lab watch`, `lab test all`, and editors.
source .ci/common.sh

install_lab

solve() { cp Sources/"$1"-*/*.swift Labs/"$1"-*/; }

step "lab start builds in a terminal, and lab watch shows the reported test first"
expect 64 'not started any lab' lab test all
python3 .ci/edit-cycle.py

step "An editor resolves the student's types, and its tests run the student's code"
git restore Labs
lab edit 1
cp Sources/1-LeaderElection/Quorum.swift Labs/1-LeaderElection
expect 1 'testing your files in Labs/1-' swift test
shows 'Suite "Quorums" passed'
shows 'Not judged yet: this test needs hole 1.2'
if grep -E 'Expected|Where to look' "$CI_WORK/output.txt"; then fail "swift test accuses code that is not written"; fi
(without_shared_builds && python3 .ci/editor.py)
solve 1
expect 0 'Test run with [0-9]{2} tests .* passed' swift test
lab start 1 --open >/dev/null
cp Tests/Grading/Fixtures/OtherDesigns/1-LeaderElection/*.swift Labs/1-LeaderElection/Open
expect 0 'Test run with [0-9]{2} tests .* passed' swift test
lab start 1 --guided >/dev/null
lab edit --off
git diff --exit-code Package.swift

step "lab test all uses one build, unless an earlier lab would spoil a later one's result"
solve 2
expect 0 '^2 of 2 lessons passed' lab test all
[ "$(grep -c '^Building' "$CI_WORK/output.txt")" -eq 1 ] || fail "there was more than one build"
git restore Labs/1-LeaderElection
expect 1 '^open +1 .* Mark: 0 of' lab test all
shows '^ok +2 .* Mark: 100 of'

step "A compile error affects only its own lab, and the clash with Foundation's Timer is explained"
solve 1
sed -i 's/^import Vocabulary/import Foundation\n&/' Labs/1-LeaderElection/ElectingServer.swift
expect 1 '^FAIL +1 .* does not compile' lab test all
shows '^1 of 2 lessons passed'
expect 1 'Foundation has a .Timer. too' lab test 1
