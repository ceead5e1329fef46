#!/usr/bin/env bash
# Checks the open form of each lesson, and `lab test all --reference`.
source .ci/common.sh

install_lab
for folder in Sources/CourseTools/EmptyServers/*; do
  name=$(basename "$folder")
  lesson=${name%%-*}
  step "Lesson $lesson: the empty server compiles and passes no test that adds to the mark"
  lab start "$lesson" --open >/dev/null
  expect 1 '^[0-9]+ of [0-9]+ tests passed, [0-9]+ failed. Mark: 0 of 100 points' lab test "$lesson"
  # An empty wrapper does nothing unsafe, so it may pass the suite Safety, and the baseline tests.
  { lab test "$lesson" --format json || true; } | python3 -c '
import json, sys
baseline = [line.split()[0] for line in open(sys.argv[1]) if "baseline" in line.split("#")[0].split()]
passed = [test["test"] for test in json.load(sys.stdin)["tests"] if test["passed"] and test["test"] not in baseline]
sys.exit(", ".join(f"{name} passed" for name in passed if not name.startswith("Safety/")) or None)' "Tests/$name/points.txt"
  if [ -d "Tests/Grading/Fixtures/OtherDesigns/$name" ]; then
    step "Lesson $lesson: another design earns all points"
    cp "Tests/Grading/Fixtures/OtherDesigns/$name"/*.swift "Labs/$name/Open/"
    expect 0 '100 of 100 points' lab test "$lesson"
    if [ -f Tests/Search/"Search$lesson.swift" ]; then expect 0 '^No violation' lab search "$lesson"; fi
  fi
  lab start "$lesson" --guided >/dev/null
done

step "One build tests every solution"
expect 0 "^$last_lesson of $last_lesson lessons passed" lab test all --reference
