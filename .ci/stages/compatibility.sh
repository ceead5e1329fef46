#!/usr/bin/env bash
# Checks that programs and solutions written for version 2 or later still work.
source .ci/common.sh

second=${releases[2]}
for release in "${releases[@]:2}"; do
  need_release "$release" || skip_stage
  extract "$release" "$CI_WORK/releases/$release"
done

step "The public API has no breaking change since those releases"
python3 .ci/api-changes.py "$CI_WORK/api" . "$CI_WORK"/releases/*

step "Their solutions earn full marks"
submissions=$CI_WORK/submissions
for lab in $(git ls-tree --name-only "$second:Labs"); do
  extract "$second:Sources/${lab#*-}" "$submissions/$second/Labs/$lab"
done
for release in "${releases[@]:3}"; do
  for lab in $(git ls-tree -d --name-only "$release:Labs"); do
    extract "$release:Sources/$lab" "$submissions/$release/Labs/$lab"
  done
done
# The second release has no lab 9.
cp -R "$submissions/${releases[3]}"/Labs/9-* "$submissions/$second/Labs"

# expect_full_marks LABS RELEASE...
expect_full_marks() {
  local list=$1 release
  shift
  swift run lab grade "${@/#/$submissions/}" --labs "$list" --seeds 1 --seed-base 1 --output "$CI_WORK/grades-$list"
  for release in "$@"; do expect 0 "^$release,.*,100\.00,graded" cat "$CI_WORK/grades-$list/grades.csv"; done
}
expect_full_marks 1-9 "${releases[@]:2}"
expect_full_marks 10 "${releases[@]:4}"
