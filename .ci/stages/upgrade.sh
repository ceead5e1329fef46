#!/usr/bin/env bash
# Checks the handouts, submissions, grades and service data that earlier releases made. Paths in a release are those
# of its own layout.
source .ci/common.sh

first=${releases[1]} second=${releases[2]} third=${releases[3]} fourth=${releases[4]}
for release in "${releases[@]}"; do need_release "$release" || skip_stage; done
install_lab
course=$PWD
# Packages share builds only if their folders have the same name.
mkdir "$CI_WORK"/student-{2,3}
handout=$CI_WORK/student-2/package

step "A handout of version 2 with solved labs is updated, and they still pass"
extract "$second" "$CI_WORK/second/package"
(cd "$CI_WORK/second/package" && swift run author handout "$handout" --labs 1-3)
for lab in 1-LeaderElection 2-LogReplication 3-Persistence; do
  extract "$second:Sources/${lab#*-}" "$handout/Labs/$lab"
done
cp -R "$handout/Labs" "$CI_WORK/work"
expect 0 "^Updated .*, with lesson 4" lab handout "$handout" --update
if grep -A 5 '^Kept' "$CI_WORK/output.txt"; then fail "untouched files were taken for edited ones"; fi
(cd "$CI_WORK/work" && for file in [0-9]*/*.swift; do cmp "$file" "$handout/Labs/$file"; done)
echo '{ "rubric": null }' >"$CI_WORK/no-rubric.json"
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
handout=$CI_WORK/student-3/package
extract "$third" "$CI_WORK/third/package"
(cd "$CI_WORK/third/package" && swift run author handout "$handout" --labs 1-3)
extract "$third:Sources/1-LeaderElection" "$handout/Labs/1-LeaderElection"
expect 0 "^Updated .*, with lesson 4" lab handout "$handout" --update
diff -r -x Labs -x .handout.json -x .replaced "$handout" "$CI_WORK/new"
(cd "$handout" && expect 0 "passed, 100 of 100 points" lab test 1)

step "Its submissions are graded without a rubric"
(cd "$handout" && lab submit 1 --output "$CI_WORK/no-rubric.zip")
expect 0 "66 of 66 points" lab grade "$CI_WORK/no-rubric.zip" --labs 1 --seeds 1 --output "$CI_WORK/grades-3"

step "It gets a rubric only on request"
lab handout "$handout" --update --labs 4 --settings Labs/settings.json
(cd "$handout" && expect 0 "Mark: 100 of 100" lab test 1)

for release in "${releases[@]:4}"; do
  folder=$CI_WORK/$release
  extract "$release" "$folder/package"
  for script in .ci/term-upgrade.sh .ci/service-upgrade.sh; do
    CI_WORK=$folder bash "$script" "$folder/package"
  done
done

step "A design that only newer tests cap is listed for review, and an older lab shows the cap too"
cd "$CI_WORK/$fourth/package"
../lab start 3 --open
rm Labs/3-Persistence/Open/*.swift
cp Tests/Grading/OtherDesigns/3-Persistence/*.swift Labs/3-Persistence/Open
../lab submit 3 --output "$CI_WORK/capped.zip"
cd "$course"
expect 0 "capped, but written for version 4" lab grade "$CI_WORK/capped.zip" --labs 3 --seed-base 5 \
  --output "$CI_WORK/capped"
shows "60 of 100"
lab start 3 --open
rm Labs/3-Persistence/Open/*.swift
cp "$CI_WORK/$fourth"/package/Labs/3-Persistence/Open/*.swift Labs/3-Persistence/Open
expect 1 "Mark: 60 of 100" "$CI_WORK/$fourth/lab" test 3

step "A solution of version 1 is graded with that version's tests"
extract "$first:Sources/LeaderElection" "$CI_WORK/old/Labs/1-LeaderElection"
lab grade "$CI_WORK/old" --labs 1 --seeds 1 --seed-base 5 --output "$CI_WORK/grades"
expect 0 '^old,.*,100\.00,graded,.*tests of course version 1' cat "$CI_WORK/grades/grades.csv"
