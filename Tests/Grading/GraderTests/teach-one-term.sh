#!/usr/bin/env bash
# Runs the commands of Notes/guides/teaching.md on a small class, and checks the marks. Run it in the checkout, with the
# absolute path of a new folder that takes the place of ../term.
set -euo pipefail
term=$1
checkout=$PWD
lab=Labs/1-LeaderElection
mkdir -p "$term/solved/$lab"
cp Sources/1-LeaderElection/*.swift "$term/solved/$lab"
cd "$term"
(cd solved && zip -qr ../lab.zip Labs)

# download NAME PATH...: packs a class download in which every path is a copy of the solved lab.
download() {
  local path
  for path in "${@:2}"; do
    mkdir -p "$(dirname "$1/$path")"
    if [[ $path = *.zip ]]; then cp lab.zip "$1/$path"; else cp -r solved "$1/$path"; fi
  done
  (cd "$1" && zip -qr "../$1.zip" .)
}

# Eve's upload does not compile, and is in both downloads. She sends a correction between them.
mkdir canvas canvas-late
echo 'struct {' | tee canvas{,-late}/eastoneve_4105_900100_Election.swift >/dev/null
cp lab.zip 4105.zip
download canvas abbotada_4101_900101_submission.zip
download canvas-late brookben_LATE_4102_900102_submission.zip
cat >canvas.csv <<'END'
Student,ID,Section,Quiz (7001),Lab 1 (7002)
    Points Possible,,,10.00,50.00
"Abbot, Ada",4101,A,4.00,
"Brook, Ben",4102,A,,
"Clark, Cy",4103,A,,
"Dunn, Dee",4104,A,,EX
"Easton, Eve",4105,A,,
END
download moodle "Ada Abbot_501_assignsubmission_file/submission.zip"
cat >moodle.csv <<'END'
Identifier,Full name,Status,Grade,Maximum grade
Participant 501,Ada Abbot,Submitted for grading - 1 day 3 hours late,,20.00
END
mkdir -p gradescope/assignment_1_export
touch gradescope/assignment_1_export/submission_metadata.yml
download gradescope assignment_1_export/submission_314
cat >gradescope.csv <<'END'
Name,SID,Total Score,Max Points,Submission ID,Lateness (H:M:S)
Ada Abbot,0012001,,40.0,314,24:05:00
END
mkdir repositories
cp -r solved repositories/lab-1-adaabbot
printf 'name,username\nAda Abbot,adaabbot\n' >usernames.csv

cd "$checkout"
# shellcheck disable=SC2016 # The backticks are Markdown.
sed -n '/^```sh$/,/^```$/{/^```/!p}' Notes/guides/teaching.md | sed "s|\.\./term|$term|g" >"$term/guide.sh"
bash -ex "$term/guide.sh"

# Gradescope's script, with this checkout and its builds in place of the image.
ln -s "$checkout" "$term/autograder/course"
cp -r "$term/solved" "$term/autograder/submission"
echo '{ "assignment": { "total_points": "25.0" } }' >"$term/autograder/submission_metadata.json"
sed "s|/autograder/|$term/autograder/|g" "$term/autograder/run_autograder" >"$term/run_autograder"
bash "$term/run_autograder"

# has FILE TEXT
has() { grep -qF -e "$2" "$term/$1" || { cat "$term/$1" && echo "FAILED: expected $2 in $1" && exit 1; }; }
has canvas-grades/roster.csv 4101,A,50.00
has canvas-grades/roster.csv 4102,A,50.00
has canvas-grades/roster.csv 4103,A,0.00
if grep -e 4104 -e Quiz "$term/canvas-grades/roster.csv"; then echo 'FAILED: the import would undo changes' && exit 1; fi
has canvas-grades/roster.csv 4105,A,50.00
has repository-grades/grades.csv ,100,100,100.00,
has moodle-grades/roster.csv Abbot,20.00,20.00
has gradescope-grades/roster.csv 0012001,36.00,40.0
has repository-grades/roster.csv adaabbot,20.00
has autograder/results/results.json '"score" : 25,'
test -d "$term/handout/Labs/2-LogReplication"
