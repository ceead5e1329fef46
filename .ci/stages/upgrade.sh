#!/usr/bin/env bash
# Checks handouts and submissions that earlier releases made. Paths in the releases are those of the old layout.
source .ci/common.sh

first=a69725d2 second=cd285d9e third=1179732d
need_release $first
need_release $second
need_release $third
install_lab
course=$PWD
handout=$CI_WORK/handout

step "A handout of version 2 with solved labs is updated, and they still pass"
extract $second "$CI_WORK/second"
(cd "$CI_WORK/second" && swift run author handout "$handout" --labs 1-3)
for lab in 1-LeaderElection 2-LogReplication 3-Persistence; do
  extract "$second:Sources/${lab#*-}" "$handout/Labs/$lab"
done
cp -R "$handout/Labs" "$CI_WORK/work"
expect 0 "^Updated .*, with lesson 4" lab handout "$handout" --update
if grep -A 5 '^Kept' "$CI_WORK/output.txt"; then fail "untouched files were taken for edited ones"; fi
(cd "$CI_WORK/work" && for file in [0-9]*/*.swift; do cmp "$file" "$handout/Labs/$file"; done)
echo "{}" >"$CI_WORK/no-rubric.json"
lab handout "$CI_WORK/new" --labs 1-4 --settings "$CI_WORK/no-rubric.json" >/dev/null
diff -r -x Labs -x .handout.json -x .replaced "$handout" "$CI_WORK/new"
cd "$handout"
cat >Tests/3-Persistence/Extra.swift <<'SWIFT'
import LabSuite
import Testing

struct Extra {
  @Test("An instructor's own test, written for version 2", .graded(2, "§5.2")) func runs() {}
}
SWIFT
expect 0 "102 of 102 points" env -u RAFTLABS_STRICT swift run lab test 3
rm Tests/3-Persistence/Extra.swift .progress.json

step "Without git or a progress file, the next lesson starts and a file is reset"
expect 0 "holes are open" lab start 4
expect 0 "^restored " lab reset 1 Quorum.swift
cmp {.,"$course"}/Labs/1-LeaderElection/Quorum.swift
cd "$course"

step "A handout of version 3 with solved labs is updated, and keeps the student's work"
extract $third "$CI_WORK/third"
(cd "$CI_WORK/third" && swift run author handout "$CI_WORK/recent" --labs 1-3)
extract $third:Sources/1-LeaderElection "$CI_WORK/recent/Labs/1-LeaderElection"
expect 0 "^Updated .*, with lesson 4" lab handout "$CI_WORK/recent" --update
diff -r -x Labs -x .handout.json -x .replaced "$CI_WORK/recent" "$CI_WORK/new"
(cd "$CI_WORK/recent" && expect 0 "passed, 100 of 100 points" lab test 1)

step "It gets a rubric only on request"
lab handout "$CI_WORK/recent" --update --labs 4 --settings Labs/settings.json
(cd "$CI_WORK/recent" && expect 0 "Mark: 100 of 100" lab test 1)

step "A solution of version 1 is graded with that version's tests"
extract $first:Sources/LeaderElection "$CI_WORK/old/Labs/1-LeaderElection"
lab grade "$CI_WORK/old" --labs 1 --seeds 1 --seed-base 5 --output "$CI_WORK/grades"
expect 0 '^old,.*,100\.00,graded,.*tests of course version 1' cat "$CI_WORK/grades/grades.csv"
