#!/usr/bin/env bash
# Follows the guide "Reading and writing a test", and checks that a student's tests leave the course's results alone.
source .ci/common.sh

install_lab
guide=Notes/guides/tests.md
tests=Tests/1-LeaderElection
cp Sources/1-LeaderElection/*.swift Labs/1-LeaderElection
expect 0 'Mark: 100 ' lab test 1
lab --format json >"$CI_WORK/progress.json"

same_progress() { lab --format json | diff "$CI_WORK/progress.json" - || fail "the recorded progress has changed"; }

step "The guide's examples run"
swift_block 1 $guide >$tests/MyTests.swift
swift_block 2 $guide >$tests/MyExperiment.swift
same_progress
expect 0 '^Your own tests .*: 1 of 1 passed' lab test 1 --only MyTests
expect 0 'seed 7 passed' lab replay 1 MyTests/isolatedLeader --servers 5 --seed 7
expect 0 'timeout 150...150 ms: median 10000 ms' lab test 1 --only downtime
shows 'timeout 150...300 ms: median [12][0-9][0-9] ms'
expect 64 'did you mean MyTests' lab test 1 --only MyTest
rm $tests/MyExperiment.swift

step "Failures are reported with their lines, and earn or cost nothing"
swift_block 1 $guide | sed 's/ > / < /' >$tests/MyTests.swift
cat >$tests/Extra.swift <<'END'
import LabSuite
import Testing

struct Extra {
  @Test func plain() { #expect([1].count == 2) }
  @Test func traps() { _ = [1][Int("2") ?? 0] }
  @Test(.graded("§5.2")) func copied() { lab.examine(servers: 3) { try $0.awaitLeader() } }
  @Test(.disabled()) func disabled() { Issue.record() }
}
END
expect 1 'Mark: 100 ' lab test 1 --problems
shows '^Your own tests .*: 1 of 4 passed'
shows "^$tests/Extra.swift:5:1: error: Extra/plain: Expectation failed"
shows "^$tests/Extra.swift:6:1: error: Extra/traps: trapped"
expect 1 "^Check: $tests/MyTests.swift:10$" lab test 1 --only MyTests
read -ra replay < <(sed -n 's/^Replay:  swift run //p' "$CI_WORK/output.txt")
expect 1 'Expectation failed' "${replay[@]}"
expect 1 "^Check: $tests/Extra.swift:5$" lab replay 1 Extra/plain
same_progress

step "The course's tests run even if the student's do not compile"
echo 'let wrong: Int = ""' >>$tests/Extra.swift
expect 1 'Your own tests do not compile yet' lab test 1 --only MyTests
expect 1 'Mark: 100 ' lab test 1
shows "^$tests/Extra.swift:10:.* error"
same_progress

step "A reset keeps them"
expect 0 . lab reset 1
[ -s $tests/MyTests.swift ] || fail "the reset removed the student's tests"
