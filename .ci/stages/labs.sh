#!/usr/bin/env bash
# Runs the README's default test command, and follows a student through an editor and the start of every lab.
source .ci/common.sh

step "By default, swift test runs every lab's suite, and no other test"
expect 0 'Test run with [0-9]{3} tests .* passed' swift test
swift test list --skip-build | cut -d . -f 1 | sort -u | diff - <(printf '%sLab\n' "${labs[@]#*-}" | sort)

install_lab
step "An editor resolves the student's types, and its tests run the student's code"
lab edit 1
cp Sources/1-LeaderElection/Quorum.swift Labs/1-LeaderElection
expect 1 'testing your files in Labs/1-' swift test
shows 'Suite "Quorums" passed'
shows 'Not judged yet: this test needs hole 1.2'
if grep -E 'Expected|Where to look' "$CI_WORK/output.txt"; then fail "swift test accuses code that is not written"; fi
python3 .ci/editor.py
solve 1
expect 0 'Test run with [0-9]{2} tests .* passed' swift test
lab start 1 --open >/dev/null
cp Tests/Grading/Fixtures/OtherDesigns/1-LeaderElection/*.swift Labs/1-LeaderElection/Open
expect 0 'Test run with [0-9]{2} tests .* passed' swift test
lab start 1 --guided >/dev/null
lab edit --off
git diff --exit-code Package.swift
start_over

step "lab test all uses one build, unless an earlier lab would spoil a later one's result"
solve 1 && solve 2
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

step "An import that the grader would reject is rejected, although the module has been built"
sed -i 's/^import Foundation/import Simulator/' Labs/1-LeaderElection/ElectingServer.swift
expect 1 'lab 1 may import only Vocabulary and Holes' lab test 1

for lesson in $lessons; do
  start_over
  step "Lesson $lesson: the untouched lab compiles, passes no test, and names its first hole"
  first=$(grep -m 1 -oE '^\| Holes? [0-9]+\.[0-9]+' Labs/"$lesson"-*/README.md)
  expect 1 "Fill hole ${first##* } first" lab test "$lesson"
  shows '^0 of [0-9]+ tests passed.* Mark: 0 of'
  [ "$(sed -n '/^Lesson /,$p' "$CI_WORK/output.txt" | wc -l)" -lt 30 ] || fail "the report has 30 lines or more"
  rm -f .progress.json

  step "Lesson $lesson: the handout's first command shows the problem"
  read -ra command < <(grep -m 1 '^swift run lab ' Labs/"$lesson"-*/README.md)
  if [ "${command[3]}" = replay ]; then
    expect 1 '^The run with .* failed: ' "${command[@]}"
  elif [ "$lesson" = 10 ]; then
    expect 1 '^Linearizability .* is violated: ' "${command[@]}"
  else
    expect 0 '^  S1 ' "${command[@]}"
  fi
done

start_over
step "The demo runs to its end"
lab demo --plain >/dev/null

is_soak || exit 0
step "One build tests every solution"
expect 0 "^${#labs[@]} of ${#labs[@]} lessons passed" lab test all --reference
