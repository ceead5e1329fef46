#!/usr/bin/env bash
# Runs the students' commands with Swift Build, which is the default from Swift 6.4.
source .ci/common.sh

allow_one_swiftpm_crash
without_shared_builds
export RAFTLABS_BUILD_SYSTEM=swiftbuild
lab=(swift run --build-system swiftbuild lab)

step "swift test, for one lesson; the stage swiftbuild-tests runs all tests"
RAFTLABS_SUITES=1 swift_test --build-system swiftbuild

step "lab demo"
expect 0 "linearizable" "${lab[@]}" demo --plain

step "lab test"
expect 0 "holes are open" "${lab[@]}" start 1
expect 1 "Fill hole 1.1 first" "${lab[@]}" test 1
if grep Warning "$CI_WORK/output.txt"; then fail "lab does not know this build folder"; fi

step "lab watch tests again after an edit"
"$(swift build --build-system swiftbuild --show-bin-path)/lab" watch 1 >"$CI_WORK/watch.txt" 2>&1 &
watch=$!
trap 'kill $watch 2>/dev/null || true' EXIT
await() {
  for _ in {1..600}; do
    grep -m 1 "$1" "$CI_WORK/watch.txt" && return
    sleep 1
  done
  cat "$CI_WORK/watch.txt"
  fail "lab watch did not print \"$1\""
}
await "Waiting for the next save"
cp Sources/1-LeaderElection/*.swift Labs/1-LeaderElection/
await "100 of 100 points"
kill $watch

step "lab replay"
replay=(replay 1 FirstLeader/isElected --servers 3 --seed 7)
expect 0 "is the leader" "${lab[@]}" "${replay[@]}"
expect 0 "the leader" "${lab[@]}" "${replay[@]}" --play <<<"to 40"

step "Without the native build system, lab falls back to Swift Build, and names suspects and endless loops"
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
insert() { sed "s|^    !groups.isEmpty|$1; return &|" Sources/1-LeaderElection/Quorum.swift >Labs/1-LeaderElection/Quorum.swift; }
insert 'if groups.count == 2 { return true }'
expect 1 'Quorum.swift:[0-9]+: hasQuorum' "${test[@]}"
insert 'while groups.count == 2 {}'
expect 1 'The endless loop is in hasQuorum' "${test[@]}" --only Quorums
