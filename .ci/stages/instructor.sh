#!/usr/bin/env bash
# Follows an instructor through a term: the teaching guide, handouts, and correct, broken and hostile submissions.
source .ci/common.sh

install_lab
step "The commands of the teaching guide produce the right marks"
if need zip zip; then Tests/Grading/GraderTests/teach-one-term.sh "$CI_WORK/term"; fi

step "The solved labs of version 6 earn full marks"
lab grade Tests/Grading/GraderTests/Fixtures/archive-6-solved.zip --labs 1-10 --seeds 1 --seed-base 1 \
  --output "$CI_WORK/grades-6" 2>&1 | tee "$CI_WORK/grading.txt"
grep '^This system has no' "$CI_WORK/grading.txt" >>"$CI_SKIPPED" || true
if grep 'own labs' "$CI_WORK/grading.txt"; then fail "a lab of version 6 does not compile on the current solutions"; fi
expect 0 '^archive-6-solved,.*,1000,1000,100\.00,graded' cat "$CI_WORK/grades-6/grades.csv"

step "An archive of version 1 gets no mark, and the report names the version that grades it"
expect 0 'grade it with version 6' lab grade Tests/Grading/GraderTests/Fixtures/archive-1.zip --labs 1 \
  --output "$CI_WORK/grades-1"

step "A lab that calls a helper in the student's lab 1 is graded on that lab, unless it does not compile there either"
grade() { lab grade "$@" --seeds 5; }
for name in helper broken; do
  mkdir -p "$CI_WORK/helpers/$name/Labs"
  cp -R Sources/[12]-* "$CI_WORK/helpers/$name/Labs"
  echo 'import LeaderElection; let one = helper()' >"$CI_WORK/helpers/$name/Labs/2-LogReplication/Use.swift"
done
echo 'public func helper() -> Int { 1 }' >"$CI_WORK/helpers/helper/Labs/1-LeaderElection/Helper.swift"
expect 0 "helper .*lab 2: built on the submission's own lab 1" grade "$CI_WORK/helpers" --labs 1-2 \
  --output "$CI_WORK/helper-grades"
shows "^  broken  lab 2: does not compile: .*cannot find 'helper'"
shows '^  broken: lab 2 does not compile, which the student may not have seen'
grep -q '^helper,.*,100.00,graded' "$CI_WORK/helper-grades/grades.csv"

step "A lab that nobody submitted stops the command"
expect 64 "nobody submitted lab 3" grade "$CI_WORK/helpers" --labs 1-3 --output "$CI_WORK/refused"
[ ! -e "$CI_WORK/refused" ] || fail "the refused command wrote files"

step "Broken and hostile submissions get the right grades"
hostile=claims-a-full-disk,traps,exits-at-once,memory,hides-in-an-interpolation,reads-the-reference,imports-the-suite,bomb
if is_soak; then hostile=1; fi
RAFTLABS_HOSTILE=$hostile swift_test --filter HostileTests

step "Students and the grader see the same marks, and the printed replay commands work"
python3 .ci/marks.py "$CI_WORK"

is_soak || exit 0
start_over
step "Solutions earn full marks on one another"
mkdir -p "$CI_WORK/submissions/whole/Labs"
cp -R Sources/[12]-* "$CI_WORK/submissions/whole/Labs"
grade "$CI_WORK/submissions" --labs 1-2 --cumulative --output "$CI_WORK/grades"
grep -q '^whole,\(100,\)\{6\}200,200,100.00,graded' "$CI_WORK/grades/grades.csv"

mkdir "$CI_WORK"/{large,events}
step "A class of 300 gets the right marks despite stalls and a restart"
python3 .ci/large_class.py "$CI_WORK/large"

step "Stalls, kills and changes to the course give no wrong mark, and hidden tests stay hidden"
python3 .ci/grading_events.py "$CI_WORK/events"
