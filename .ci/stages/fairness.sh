#!/usr/bin/env bash
# Checks that correct solutions keep their marks, that unsafe ones are capped, and that marks follow progress.
source .ci/common.sh

install_lab
for lesson in $lessons; do
  if [ -f Tests/Search/"Search$lesson.swift" ]; then
    step "Lesson $lesson: the search covers its bounds without accusing the reference solution"
    expect 0 '^No violation' lab search "$lesson" --reference
    if grep 'Cut off' "$CI_WORK/output.txt"; then fail "a preset does not fit its limit"; fi
  fi

  step "Lesson $lesson: the open form's empty server, other designs and their variants"
  python3 .ci/designs.py "$lesson"
  python3 .ci/variants.py "$lesson"
  start_over
done

is_soak || exit 0
step "Each hole makes a test pass, and filling the holes in order earns fair marks"
lab steps
