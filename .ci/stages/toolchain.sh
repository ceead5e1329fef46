#!/usr/bin/env bash
# Checks what depends most on the toolchain, with each of SwiftPM's build systems. Swift Build is the default from Swift
# 6.4. The jobs newest-swift and macos run the first half, so that uses no GNU options.
source .ci/common.sh

# SwiftPM 6.3 occasionally crashes while Swift Build plans a build. In that case, the stage runs once more.
if [ -z "${CI_IS_FIRST_ATTEMPT-}" ]; then
  if CI_IS_FIRST_ATTEMPT=1 bash "$0" 2>&1 | tee "$CI_WORK/attempt.txt"; then exit 0; fi
  grep -q 'Program crashed' "$CI_WORK/attempt.txt" && grep -q ' in swift-package' "$CI_WORK/attempt.txt" || exit 1
  start_over
fi

# A newer compiler may have more warnings.
unset RAFTLABS_STRICT

solve 1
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

is_soak || exit 0
start_over
export RAFTLABS_BUILD_SYSTEM=swiftbuild
lab=(swift run --build-system swiftbuild lab)

step "Swift Build: all tests"
need_browser || true
swift_test --build-system swiftbuild

step "Swift Build: lab demo"
expect 0 "linearizable" "${lab[@]}" demo --plain

step "Swift Build: lab test"
expect 0 "holes are open" "${lab[@]}" start 1
expect 1 "Fill hole 1.1 first" "${lab[@]}" test 1
if grep Warning "$CI_WORK/output.txt"; then fail "lab does not know this build folder"; fi

step "Swift Build: lab watch tests again after an edit"
"$(swift build --build-system swiftbuild --show-bin-path)/lab" watch 1 >"$CI_WORK/watch.txt" 2>&1 &
await "Waiting for the next save" cat "$CI_WORK/watch.txt"
solve 1
await "100 of 100 points" cat "$CI_WORK/watch.txt"
kill $!

step "Swift Build: lab replay"
replay=(replay 1 FirstLeader/isElected --servers 3 --seed 7)
expect 0 "is the leader" "${lab[@]}" "${replay[@]}"
expect 0 "the leader" "${lab[@]}" "${replay[@]}" --play <<<"to 40"

step "Without the native build system, lab falls back to Swift Build, and names functions and endless loops"
program=$(swift build --build-system swiftbuild --show-bin-path)/lab
# An earlier stage may have recorded that this toolchain has it.
rm -f .build/lab/build/lab/native-debug/toolchain.txt
mkdir -p "$CI_WORK/proxy"
cat >"$CI_WORK/proxy/swift" <<SCRIPT
#!/bin/sh
case "\$*" in *"--build-system native"*) exit 64 ;; esac
PATH='$PATH' exec swift "\$@"
SCRIPT
chmod +x "$CI_WORK/proxy/swift"
test=(env -u RAFTLABS_BUILD_SYSTEM "PATH=$CI_WORK/proxy:$PATH" "$program" test 1)
insert() { sed "s|^    2 \* intersection|$1; return &|" Sources/1-LeaderElection/Quorum.swift >Labs/1-LeaderElection/Quorum.swift; }
insert 'if voters.count == 8 { return true }'
expect 1 'ServerSet.isMajority \((hole )?1.1\)' "${test[@]}"
insert 'while voters.count == 8 {}'
expect 1 'The endless loop is in isMajority' "${test[@]}" --only Quorums
