#!/usr/bin/env bash
# Follows a student who grows one open-form server, from lab 1 to a real cluster and the grader.
source .ci/common.sh
install_lab
course=$PWD compiler=$SWIFT_EXEC
student=$CI_WORK/student
solution=$course/Tests/Grading/Fixtures/OpenSolution
export RAFTLABS_TIME_LIMIT=120

in_course() { (cd "$course" && SWIFT_EXEC=$compiler "$@"); }

# solve LAB [FOLDER]: replaces the lab's code with the solution, and the files of another of its folders.
solve() {
  lab start "$1" --open >/dev/null
  rm Labs/"$1"-*/Open/*.swift
  cp "$solution"/*.swift "$solution/$1"/*.swift ${2:+"$solution/$2"/*.swift} Labs/"$1"-*/Open/
}

lab handout "$student" --labs 1-6 >/dev/null
cd "$student"
without_shared_builds

step "Lab 1's server is carried through lab 5, and still compiles and passes lab 1"
lab start 1 --open >/dev/null
cp "$course"/Tests/Grading/Fixtures/OtherDesigns/1-LeaderElection/*.swift Labs/1-LeaderElection/Open/
expect 0 "Carried over your server from lab 1" lab start 2 --open
solve 3
expect 0 "Carried over your server from lab 2" lab start 4 --open
expect 0 "Carried over your server from lab 4" lab start 5 --open
expect 0 "Mark: 100 of" lab test 1 --latest
expect 1 "finish lab 6 first" lab cluster --mine

step "After lab 6, a key survives the leader"
solve 5 Raft
solve 6
expect 1 "a backup requires the course's storage format" lab cluster verify "$CI_WORK"
if need redis-cli redis-tools; then python3 "$course"/.ci/kill-leader.py "$CI_WORK/data"; fi

step "After lab 8, the student's cluster is linearizable through kills"
in_course lab handout "$student" --labs 1-8 --update >/dev/null
expect 0 "Carried over your server from lab 5" lab start 7 --open
cp "$solution"/7/*.swift Labs/7-Availability/Open/
solve 8
expect 0 "Round 3 of 3: .* linearizable" lab cluster trial --mine --rounds 3 --always kill
shows "Raft server: your lab 7; journal: your lab 3; service: your lab 6"

step "Lab 7's server earns full marks for lab 1"
lab submit 1 --latest --output "$CI_WORK/student.zip"
expect 0 "student.* 100" in_course lab grade "$CI_WORK/student.zip" --labs 1 --settings Labs/settings.json \
  --output "$CI_WORK/grades"

step "With the solutions, lab 2's server runs inside the reference journal and service"
cd "$course"
solve 2 Raft
expect 0 "Round 2 of 2: .* linearizable" in_course lab cluster trial --mine --rounds 2 --always kill
shows "Raft server: your lab 2; journal: reference lesson 3"
