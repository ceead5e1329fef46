#!/usr/bin/env bash
# Follows a student through the README, the edit cycle, and a test of their own.
source .ci/common.sh

step "The course map, and labs that are cut from the solutions"
swift run lab
swift run lab cut --check

step "The devcontainer builds lab 1's tests, and changes none of the student's files"
prebuild=$(python3 -c 'import json, sys; print(json.load(sys.stdin)["updateContentCommand"])' \
  <.devcontainer/devcontainer.json)
sh -c "$prebuild"
if git status --short --ignored | grep -v ' \.build/$'; then fail "the command changed these files"; fi
expect 1 "Fill hole 1.1 first" swift run lab test 1
expect 0 "Build complete" cat .build/lab/build/lab/native-debug/build.txt
if grep -E 'Compiling|Linking' "$CI_WORK/output.txt"; then fail "the tests were built again"; fi

step "The README and the students' guide quote a real failure report"
solve 1
sed -i 's/guard reply.term == term, /guard /' Labs/1-LeaderElection/Election.swift
for document in README.md Notes/guides/students.md; do
  read -ra command < <(grep -o 'swift run lab test 1 --only [A-Za-z/]*' $document) || fail "$document has no command"
  expect 1 '^FAIL  ' "${command[@]}"
  awk '/^FAIL  / { inside = 1 } /^```/ { inside = 0 } inside && $0 != "…"' $document >"$CI_WORK/excerpt.txt"
  [ -s "$CI_WORK/excerpt.txt" ] || fail "$document has no report"
  if grep '^<' <(diff --minimal "$CI_WORK/excerpt.txt" "$CI_WORK/output.txt"); then
    cat "$CI_WORK/output.txt"
    fail "the report lacks the lines of $document that are marked with <"
  fi
done
start_over

install_lab
step "lab start builds in a terminal, and lab watch shows the reported test first"
expect 64 'not started any lab' lab test all
python3 .ci/edit-cycle.py

git restore Labs
solve 1
tests=Tests/1-LeaderElection
guide=Notes/guides/tests.md
expect 0 'Mark: 100 ' lab test 1
lab --format json >"$CI_WORK/progress.json"
same_progress() { lab --format json | diff "$CI_WORK/progress.json" - || fail "the recorded progress has changed"; }

step "The tests in the guides run, including those of the latest release"
checkouts=(.)
if need_previous_release; then checkouts+=("$CI_WORK/previous"); fi
for checkout in "${checkouts[@]}"; do
  swift_block 1 "$checkout/$guide" >$tests/MyTests.swift
  swift_block 2 "$checkout/$guide" >$tests/MyExperiment.swift
  swift_block 1 "$checkout/Notes/guides/grading.md" >$tests/MyExam.swift
  same_progress
  for suite in MyTests Exam; do expect 0 '^Your own tests .*: 1 of 1 passed' lab test 1 --only $suite; done
  expect 0 'timeout 150...150 ms: median 10000 ms' lab test 1 --only downtime
  shows 'timeout 150...300 ms: median [12][0-9][0-9] ms'
done
expect 0 'seed 7 passed' lab replay 1 MyTests/isolatedLeader --servers 5 --seed 7
expect 64 'did you mean MyTests' lab test 1 --only MyTest
rm $tests/MyExperiment.swift $tests/MyExam.swift

step "The failures of a student's tests are reported with their lines, and earn or cost nothing"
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
