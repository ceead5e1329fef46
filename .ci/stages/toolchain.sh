#!/usr/bin/env bash
# Checks what depends most on the toolchain: compile errors, grading and bug injection, after each build system that
# SwiftPM offers. The jobs newest-swift and macos run it too, so it uses no GNU options.
source .ci/common.sh

allow_one_swiftpm_crash
without_shared_builds
# A newer compiler may have more warnings.
unset RAFTLABS_STRICT

cp Sources/1-LeaderElection/*.swift Labs/1-LeaderElection/
for name in correct broken; do
  mkdir -p "$CI_WORK/submissions/$name/Labs"
  cp -R Sources/1-LeaderElection "$CI_WORK/submissions/$name/Labs"
done
# SwiftPM accepts top-level code in a lab, so the grader must too.
echo 'print(1)' >"$CI_WORK/submissions/correct/Labs/1-LeaderElection/main.swift"
echo 'let votes: Int = "none"' | tee {Labs,"$CI_WORK"/submissions/broken/Labs}/1-LeaderElection/Votes.swift
bug=$(sed -n 's/^==== \([^:]*\):.*/\1/p' Tests/Zoo/1-LeaderElection/Quorum.bugs | sed -n 1p)

for system in swiftbuild native; do
  if ! swift build --version --build-system $system; then
    skip "the build system $system, which this SwiftPM does not have"
    continue
  fi
  lab=(env "RAFTLABS_BUILD_SYSTEM=$system" swift run --build-system "$system" lab)

  step "$system: a compile error is attributed to the student, and shown with a relative path"
  expect 1 "lesson 1 does not compile" "${lab[@]}" test 1
  shows "^Labs/1-LeaderElection/Votes.swift:1:[0-9]+: error: cannot convert"

  step "$system: the grader accepts the solution, and rejects the same error"
  expect 0 "broken  lab 1: does not compile: .*cannot convert" "${lab[@]}" grade "$CI_WORK/submissions" --labs 1 \
    --seeds 2 --output "$CI_WORK/grades-$system"
  expect 0 '^correct,.*,100\.00,graded' cat "$CI_WORK/grades-$system/grades.csv"

  step "$system: a known bug is compiled, and the tests catch it"
  expect 0 "1 of 1" "${lab[@]}" bugs 1 "$bug"
done
