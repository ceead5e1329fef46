#!/usr/bin/env bash
# Checks that programs and solutions written for release cd285d9e still work.
source .ci/common.sh

release=cd285d9e
need_release $release

step "The public API has no breaking change"
extract $release "$CI_WORK/release"
if need python3 python3; then python3 .ci/api-changes.py "$CI_WORK/release" . "$CI_WORK/api"; fi

step "That release's solutions earn full marks"
for lab in $(git ls-tree --name-only $release:Labs); do
  extract "$release:Sources/${lab#*-}" "$CI_WORK/submissions/old/Labs/$lab"
done
swift run lab grade "$CI_WORK/submissions" --labs 1-8 --seeds 1 --seed-base 1 --output "$CI_WORK/grades"
expect 0 '^old,.*,100\.00,graded' cat "$CI_WORK/grades/grades.csv"
