#!/usr/bin/env bash
# Checks that a handout builds, first with one lab and then with all of them.
source .ci/common.sh

install_lab
course=$PWD compiler=$SWIFT_EXEC
handout=$CI_WORK/handout

step "Before later labs are handed out, the demo runs a student's own design"
lab handout "$handout" --labs 1
cd "$handout"
without_shared_builds
lab start 1 --open >/dev/null
cp "$course"/Tests/Grading/Fixtures/OtherDesigns/1-LeaderElection/*.swift Labs/1-LeaderElection/Open/
expect 0 "run your code for lesson 1" lab demo --plain
lab start 1 --guided >/dev/null

step "The website builds, and shows none of the student's code"
lab book "$CI_WORK/site"
[ -e "$CI_WORK/site/lesson-1.html" ] || fail "the site has no page for lesson 1"
if grep -q 'class="passage"' "$CI_WORK/site/lesson-1.html"; then fail "lesson 1's page shows code"; fi

step "The untouched labs build on one another, and fail"
(cd "$course" && SWIFT_EXEC=$compiler lab handout "$handout" --labs "1-$last_lesson" --update)
lab start 6 --early >/dev/null
expect 1 "Fill hole 1.1 first" lab test 6

step "The handout has no programs for instructors"
if [ -e Sources/Grading/grader ] || [ -e Sources/CourseTools/author ]; then fail "the handout has their sources"; fi
if lab help | grep -E "^  (grade|handout|bugs|mutate|cut|steps) "; then fail "the handout lists them"; fi
