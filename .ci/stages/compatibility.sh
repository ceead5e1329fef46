#!/usr/bin/env bash
# Checks that programs and solutions written for versions 2 to 4 still work.
source .ci/common.sh

second=${releases[2]} third=${releases[3]} fourth=${releases[4]}
for release in "${releases[@]:2}"; do
  need_release "$release" || skip_stage
  extract "$release" "$CI_WORK/releases/$release"
done

step "The public API has no breaking change since those releases"
python3 .ci/api-changes.py "$CI_WORK/api" . "$CI_WORK"/releases/*

step "Their solutions earn full marks"
for lab in $(git ls-tree --name-only "$second:Labs"); do
  extract "$second:Sources/${lab#*-}" "$CI_WORK/submissions/second/Labs/$lab"
done
for lab in $(git ls-tree --name-only "$third:Labs"); do
  extract "$third:Sources/$lab" "$CI_WORK/submissions/third/Labs/$lab"
done
for lab in $(git ls-tree -d --name-only "$fourth:Labs"); do
  extract "$fourth:Sources/$lab" "$CI_WORK/submissions/fourth/Labs/$lab"
done
# The second release has no lab 9.
cp -R "$CI_WORK"/submissions/third/Labs/9-* "$CI_WORK/submissions/second/Labs"
swift run lab grade "$CI_WORK/submissions" --labs 1-9 --seeds 1 --seed-base 1 --output "$CI_WORK/grades"
for name in second third fourth; do expect 0 "^$name,.*,100\.00,graded" cat "$CI_WORK/grades/grades.csv"; done
swift run lab grade "$CI_WORK/submissions/fourth" --labs 10 --seeds 1 --seed-base 1 --output "$CI_WORK/grades-10"
expect 0 '^fourth,.*,100\.00,graded' cat "$CI_WORK/grades-10/grades.csv"
# Without a rubric there is no cap, so the marks do not show a failure in the suite Safety.
if grep -rl '"category" : "safety"' "$CI_WORK"/grades*/submissions; then fail "a released solution is unsafe"; fi
