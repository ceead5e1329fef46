#!/usr/bin/env bash
# Checks the README's first commands and its failure report, and that the labs match the solutions.
source .ci/common.sh

step "The course map"
swift run lab

step "The devcontainer builds lab 1's tests, and changes none of the student's files"
prebuild=$(python3 -c 'import json, sys; print(json.load(sys.stdin)["updateContentCommand"])' \
  <.devcontainer/devcontainer.json)
sh -c "$prebuild"
if git status --short --ignored | grep -v ' \.build/$'; then fail "the command changed these files"; fi
expect 1 "Fill hole 1.1 first" swift run lab test 1
expect 0 "Build complete" cat .build/lab/build/lab/native-debug/build.txt
if grep -E 'Compiling|Linking' "$CI_WORK/output.txt"; then fail "the tests were built again"; fi
rm .progress.json

step "The README and the students' guide quote a real failure report"
cp Sources/1-LeaderElection/*.swift Labs/1-LeaderElection
sed -i 's/guard reply.term == term, /guard /' Labs/1-LeaderElection/Election.swift
for document in README.md Notes/guides/students.md; do
  read -ra command < <(grep -o 'swift run lab test 1 --only [A-Za-z/]*' $document) || fail "$document has no command"
  expect 1 '^FAIL  ' "${command[@]}"
  awk '/^FAIL  / { inside = 1 } /^```/ { inside = 0 } inside && $0 != "…"' $document >"$CI_WORK/excerpt.txt"
  [ -s "$CI_WORK/excerpt.txt" ] || fail "$document has no report"
  if grep '^<' <(diff --minimal "$CI_WORK/excerpt.txt" "$CI_WORK/output.txt"); then
    cat "$CI_WORK/output.txt"
    fail "the report lacks the lines of $document that are marked with <"
  fi
done
git restore Labs
rm -f .progress.json

step "Labs/ is what is cut from Sources/"
swift run lab cut --check

step "The demo runs to its end"
swift run lab demo --plain
