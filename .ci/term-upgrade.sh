#!/usr/bin/env bash
# Starts a term with a release that has rubrics, and upgrades it to this checkout. The `upgrade` stage calls this script
# with the folder of the release, and with this checkout's `lab` on the PATH.
source .ci/common.sh

release=$1 course=$PWD
handout=$CI_WORK/student/package old_lab=$CI_WORK/lab
mkdir "$CI_WORK/student"

# The latest release has this checkout's version until a change raises it.
is_older_version() { ! grep -qxF "$(grep '^let courseVersion' "$course/Package.swift")" "$release/Package.swift"; }

step "With release ${CI_WORK##*/}, a student solves and submits a lab, and the instructor grades it"
(cd "$release" && swift run lab handout "$handout" --labs 1-3)
install "$release/.build/debug/lab" "$old_lab"
cp "$release"/Sources/1-LeaderElection/*.swift "$handout/Labs/1-LeaderElection"
cd "$handout"
echo "Any two majorities overlap." >Labs/1-LeaderElection/answers.md
expect 0 "Mark: 100 of 100" lab test 1
if is_older_version; then shows "is forwarded"; fi
lab submit 1 --output "$CI_WORK/student.zip"
sha256sum Labs/1-*/{*.swift,answers.md} Labs/settings.json .progress.json >"$CI_WORK/work.sha256"
options=(--labs 1 --seeds 1 --seed-base 5)
cd "$release"
lab grade "$CI_WORK/student.zip" "${options[@]}" --settings Labs/settings.json --output "$CI_WORK/grades"
cd "$course"

step "That handout is updated, and keeps the student's work, progress and rubric"
expect 0 "^Updated .*, with lesson 4" lab handout "$handout" --update
if is_older_version; then shows "^  Lab 3: .* changed"; fi
if sed -n '/^Kept/,/^$/{/^ /p}' "$CI_WORK/output.txt" | grep -vF Labs/1-LeaderElection/answers.md; then
  fail "untouched files were taken for edited ones"
fi
lab handout "$CI_WORK/new" --labs 1-4 >/dev/null
diff -r -x Labs -x .handout.json -x .replaced -x .build -x .progress.json "$handout" "$CI_WORK/new"
cd "$handout"
sha256sum --check --quiet "$CI_WORK/work.sha256"

step "The release's installed lab forwards to the updated one"
expect 0 "holes are open" "$old_lab" start 2
expect 0 "Mark: 100 of 100" "$old_lab" test 1
if is_older_version; then shows "is forwarded"; fi
cd "$course"

step "The grade folder opens, and the submission gets the same grade again"
lab grade merge "$CI_WORK/grades" --output "$CI_WORK/merged"
lab grade "$CI_WORK/student.zip" "${options[@]}" --output "$CI_WORK/regraded"
for grades in merged regraded; do
  expect 0 '^student,100,100,100,100,100\.00,graded' cat "$CI_WORK/$grades/grades.csv"
done
expect 0 "^No grade has changed" lab grade compare "$CI_WORK/grades" "$CI_WORK/merged"

is_older_version || exit 0
step "The release finishes the assignment, even after this checkout has rewritten its gradebook"
cp "$CI_WORK"/{student,late}.zip
late=(grade "$CI_WORK/late.zip" "${options[@]}" --output "$CI_WORK/grades")
expect 64 "^To finish the assignment" lab "${late[@]}"
lab grade merge "$CI_WORK/grades" --output "$CI_WORK/grades"
(cd "$release" && expect 0 "^2 submissions: mean 100" lab "${late[@]}")
