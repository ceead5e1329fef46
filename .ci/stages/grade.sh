#!/usr/bin/env bash
# Grades correct, broken and hostile submissions.
source .ci/common.sh

echo '{ "rubric": null }' >"$CI_WORK/no-rubric.json"
grade() { swift run lab grade "$@" --seeds 5 --settings "$CI_WORK/no-rubric.json"; }

step "Without a rubric, solutions earn all points, on the course's lessons and on one another"
for name in 1-LeaderElection 2-LogReplication; do
  mkdir -p "$CI_WORK/submissions/whole/Labs/$name"
  cp "Sources/$name"/*.swift "$CI_WORK/submissions/whole/Labs/$name"
done
grade "$CI_WORK/submissions" --labs 1-2 --cumulative --output "$CI_WORK/grades" 2>&1 |
  tee "$CI_WORK/grading.txt"
grep '^This system has no' "$CI_WORK/grading.txt" >>"$CI_SKIPPED" || true
cat "$CI_WORK/grades/grades.csv"
maxima=$(sed -n 's/^whole,\([0-9]*\),[0-9]*,\([0-9]*\),.*/\1 | \2/p' "$CI_WORK/grades/grades.csv")
grep -qF "| Maximum | $maxima |" Notes/reference/gradebook.md || fail "gradebook.md states other maximum points"
grep -q '^whole,\([0-9]*\),\1,\([0-9]*\),\2,\2,\2,\([0-9]*\),\3,100.00,graded' "$CI_WORK/grades/grades.csv"

step "A lab that calls a helper in the student's lab 1 is graded on that lab, unless it does not compile there either"
for name in helper broken; do
  mkdir -p "$CI_WORK/helpers"
  cp -R "$CI_WORK/submissions/whole" "$CI_WORK/helpers/$name"
  echo 'import LeaderElection; let one = helper()' >"$CI_WORK/helpers/$name/Labs/2-LogReplication/Use.swift"
done
echo 'public func helper() -> Int { 1 }' >"$CI_WORK/helpers/helper/Labs/1-LeaderElection/Helper.swift"
expect 0 "helper .*lab 2: built on the submission's own lab 1" grade "$CI_WORK/helpers" --labs 1-2 \
  --output "$CI_WORK/helper-grades"
shows "^  broken  lab 2: does not compile: .*cannot find 'helper'"
grep -q '^helper,.*,100.00,graded' "$CI_WORK/helper-grades/grades.csv"

step "A lab that nobody submitted stops the command"
expect 64 "nobody submitted lab 3" grade "$CI_WORK/helpers" --labs 1-3 --output "$CI_WORK/refused"
[ ! -e "$CI_WORK/refused" ] || fail "the refused command wrote files"

for lesson in $(seq 9 "$last_lesson"); do
  step "The optional lab $lesson, which has clients and rules of its own, earns all points"
  mkdir -p "$CI_WORK/optional-$lesson/whole/Labs"
  cp -R Sources/"$lesson"-* "$CI_WORK/optional-$lesson/whole/Labs"
  grade "$CI_WORK/optional-$lesson" --labs "$lesson" --output "$CI_WORK/grades-$lesson"
  maximum=$(sed -n 's/^whole,\([0-9]*\),.*,100.00,graded.*/\1/p' "$CI_WORK/grades-$lesson/grades.csv")
  [ -n "$maximum" ] || fail "the solution of lab $lesson did not earn all points"
  grep -qE "^\| Maximum( \| [0-9]+){$((lesson - 1))} \| $maximum \|" Notes/reference/gradebook.md ||
    fail "gradebook.md states another maximum for lab $lesson"
done

step "A sample of broken and hostile submissions gets the right grades"
hostile=claims-a-full-disk,traps,exits-at-once,memory,hides-in-an-interpolation,reads-the-reference,imports-the-suite,bomb
RAFTLABS_HOSTILE=$hostile test_targets GraderTests --filter HostileTests
