#!/usr/bin/env bash
# Checks the README's first commands, and that untouched labs compile and fail.
source .ci/common.sh

step "The course map"
swift run lab

step "Labs/ is what is cut from Sources/"
swift run lab cut --check

step "The demo runs to its end"
swift run lab demo --plain

for lesson in $(seq "$last_lesson"); do
  step "Lesson $lesson: the untouched lab compiles, passes no test, and names its first hole"
  expect 1 "Fill hole $lesson.1 first" swift run lab test "$lesson"
  if grep -E '^ *ok ' "$CI_WORK/output.txt"; then fail "these tests pass although nothing is written"; fi
  rm -f .progress.json
done
