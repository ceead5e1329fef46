#!/usr/bin/env bash
# Follows a student who grows one open-form server in a student repository, from lab 1 to a cluster and the grader.
source .ci/common.sh

install_lab
course=$PWD
student=$CI_WORK/student
solution=$course/Tests/Grading/Fixtures/OpenSolution
export RAFTLABS_TIME_LIMIT=120

in_course() { (cd "$course" && "$@"); }

# solve_open LAB [FOLDER]: replaces the lab's code with the solution, and the files of another of its folders.
solve_open() {
  lab start "$1" --open >/dev/null
  rm Labs/"$1"-*/Open/*.swift
  cp "$solution"/*.swift "$solution/$1"/*.swift ${2:+"$solution/$2"/*.swift} Labs/"$1"-*/Open/
}

lab handout "$student" --labs 1 >/dev/null
cd "$student"

step "The repository has no programs for instructors"
if [ -e Sources/Grading/grader ] || [ -e Sources/CourseTools/author ]; then fail "it has their sources"; fi
if lab help | grep -E "^  (grade|handout|bugs|mutate|cut|steps) "; then fail "lab help lists them"; fi

step "Before later labs are handed out, the demo runs a student's own design"
lab start 1 --open >/dev/null
cp "$course"/Tests/Grading/Fixtures/OtherDesigns/1-LeaderElection/*.swift Labs/1-LeaderElection/Open/
expect 0 "run your code for lesson 1" lab demo --plain
lab start 1 --guided >/dev/null

step "The website builds, and shows none of the student's code"
lab book "$CI_WORK/site"
[ -e "$CI_WORK/site/lesson-1.html" ] || fail "the site has no page for lesson 1"
if grep -q 'class="passage"' "$CI_WORK/site/lesson-1.html"; then fail "lesson 1's page shows code"; fi

step "The untouched labs build on one another, and fail"
in_course lab handout "$student" --labs 1-6 --update >/dev/null
lab start 6 --early >/dev/null
expect 1 "Fill hole 1.1 first" lab test 6

step "Lab 1's server is carried through lab 5, and still compiles and passes lab 1"
lab start 1 --open >/dev/null
cp "$course"/Tests/Grading/Fixtures/OtherDesigns/1-LeaderElection/*.swift Labs/1-LeaderElection/Open/
expect 0 "Carried over your server from lab 1" lab start 2 --open
solve_open 3
expect 0 "Carried over your server from lab 2" lab start 4 --open
expect 0 "Carried over your server from lab 4" lab start 5 --open
expect 0 "Mark: 100 of" lab test 1 --latest
expect 1 "finish lab 6 first" lab cluster --mine

step "After lab 6, a key survives the leader"
solve_open 5 Raft
solve_open 6
expect 1 "a backup requires the course's storage format" lab cluster verify "$CI_WORK"
need redis-cli redis-tools
lab cluster --mine --data "$CI_WORK/data" >"$CI_WORK/cluster.txt" 2>&1 &
latest() { sed -nE "s/.*$1.*/\1/p" "$CI_WORK/cluster.txt" | tail -n 1; }
redis() { redis-cli -p "$(latest "$1 +redis-cli -p ([0-9]+)")" "${@:2}"; }
await "leader in term" cat "$CI_WORK/cluster.txt"
await '^OK$' redis S1 SET greeting hello
kill -KILL "$(latest "$(latest '(S[0-9]) is (the )?leader in term') has pid ([0-9]+)")"
for server in S1 S2 S3; do await '^hello$' redis $server GET greeting; done
kill $! && { wait $! || true; }

step "After lab 8, the student's cluster is linearizable through kills"
in_course lab handout "$student" --labs 1-8 --update >/dev/null
expect 0 "Carried over your server from lab 5" lab start 7 --open
cp "$solution"/7/*.swift Labs/7-Availability/Open/
solve_open 8
expect 0 "Round 3 of 3: .* linearizable" lab cluster trial --mine --rounds 3 --always kill
shows "Raft server: your lab 7; journal: your lab 3; service: your lab 6"

step "Lab 7's server earns full marks for lab 1"
lab submit 1 --latest --output "$CI_WORK/student.zip"
expect 0 "student.* 100" in_course lab grade "$CI_WORK/student.zip" --labs 1 --settings Labs/settings.json \
  --output "$CI_WORK/grades"

step "With the solutions, lab 2's server runs inside the reference journal and service"
cd "$course"
solve_open 2 Raft
expect 0 "Round 2 of 2: .* linearizable" in_course lab cluster trial --mine --rounds 2 --always kill
shows "Raft server: your lab 2; journal: reference lesson 3"
