#!/usr/bin/env bash
# Checks that untouched labs compile and fail, and runs the first command of their handouts. The argument is "all" for
# every lesson. Otherwise it checks the changed lessons, but at least one.
source .ci/common.sh

lessons=$CI_LESSONS
if [ "${1-}" = all ]; then lessons=$(seq "$last_lesson"); fi

for lesson in $lessons; do
  step "Lesson $lesson: the untouched lab compiles, passes no test, and names its first hole"
  expect 1 "Fill hole $lesson.1 first" swift run lab test "$lesson"
  grep -E '^0 of [0-9]+ tests passed.* Mark: 0 of' "$CI_WORK/output.txt" || fail "the untouched lab earns something"
  lines=$(sed -n '/^Lesson /,$p' "$CI_WORK/output.txt" | wc -l)
  [ "$lines" -lt 30 ] || fail "the report has $lines lines"
  rm -f .progress.json

  step "Lesson $lesson: the handout's first command shows the problem"
  read -ra command < <(grep -m 1 '^swift run lab ' Labs/"$lesson"-*/README.md)
  if [ "${command[3]}" = replay ]; then
    expect 1 '^The run with .* failed: ' "${command[@]}"
  elif [ "$lesson" = 10 ]; then
    expect 1 '^Linearizability .* is violated: ' "${command[@]}"
  else
    expect 0 '^  S1 ' "${command[@]}"
  fi
done
