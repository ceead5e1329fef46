#!/usr/bin/env bash
# Checks that programs and solutions written for releases cd285d9e and 1179732d still work.
source .ci/common.sh

second=cd285d9e third=1179732d
need_release $second
need_release $third

for release in $second $third; do
  step "The public API has no breaking change since $release"
  extract "$release" "$CI_WORK/$release"
  if need python3 python3; then python3 .ci/api-changes.py "$CI_WORK/$release" . "$CI_WORK/api-$release"; fi
done

step "Those releases' solutions earn full marks"
for lab in $(git ls-tree --name-only $second:Labs); do
  extract "$second:Sources/${lab#*-}" "$CI_WORK/submissions/second/Labs/$lab"
done
for lab in $(git ls-tree --name-only $third:Labs); do
  extract "$third:Sources/$lab" "$CI_WORK/submissions/third/Labs/$lab"
done
# The second release has no lab 9.
cp -R "$CI_WORK"/submissions/third/Labs/9-* "$CI_WORK/submissions/second/Labs"
swift run lab grade "$CI_WORK/submissions" --labs 1-9 --seeds 1 --seed-base 1 --output "$CI_WORK/grades"
expect 0 '^second,.*,100\.00,graded' cat "$CI_WORK/grades/grades.csv"
expect 0 '^third,.*,100\.00,graded' cat "$CI_WORK/grades/grades.csv"
