#!/usr/bin/env bash
# Builds, tests and runs the text of Notes/guides/state-machine.md. The `install` stage calls this script.
# shellcheck source=.ci/common.sh
source "$(dirname "$0")/common.sh"

work=$CI_WORK/guide
guide=$work/RaftLabs/Notes/guides/state-machine.md
pids=()
trap 'kill "${pids[@]}" 2>/dev/null || true' EXIT

block() { swift_block "$1" "$guide"; }

start() {
  "$locks" serve "$1" 2>"S$1.log" &
  pids[$1]=$!
}

step "The guide's package builds, and its tests pass"
git clone --quiet . "$work/RaftLabs"
mkdir -p "$work/Locks/Sources/locks" "$work/Locks/Tests/LockTests"
cd "$work/Locks"
block 1 >./Sources/locks/main.swift
block 2 >Package.swift
block 3 >./Tests/LockTests/LockTests.swift
[ "$(block 1 | wc -l)" -le 40 ] || fail "the guide's program has more than 40 lines"
[ -z "$(block 7)" ] || fail "the guide has Swift code that this script does not compile"
cat >>./Tests/LockTests/LockTests.swift <<SWIFT
func schedule(_ configuration: NodeConfiguration) async throws { $(block 4) }
func observe(_ configuration: NodeConfiguration) async throws { $(block 5) }
@Test func postcondition() throws { $(block 6) }
SWIFT
swift_test
swift build --product locks
locks=$(swift build --show-bin-path)/locks

step "Three processes keep a lock when the leader is killed"
for id in 1 2 3; do start $id; done
expect 0 '^held by alice, token 1$' "$locks" acquire door alice
expect 0 '^held by alice, token 1$' "$locks" acquire door bob
leader=$(grep -h 'is the leader in term' S?.log | sort -n -k 7 | tail -n 1 | cut -c 2)
kill -KILL "${pids[$leader]}"
expect 0 '^held by alice, token 1$' "$locks" holder door
expect 0 '^free$' "$locks" release door 1
expect 0 '^held by bob, token 4$' "$locks" acquire door bob

step "Without a majority a command is not executed, and a restarted server restores the majority"
kill -KILL "${pids[leader % 3 + 1]}"
expect 1 'the call was not executed: it timed out' "$locks" release door 4
start "$leader"
expect 0 '^held by bob, token 4$' "$locks" holder door

step "The test fails as the guide shows if the tokens are random"
sed -i.original 's/token: position/token: .random(in: 100...999)/' ./Sources/locks/main.swift
rm ./Sources/locks/main.swift.original
expect 1 'Caught error' swift test --filter locksSurviveFaults
grep -F "$(grep '^The state machine is not deterministic' "$guide")" "$CI_WORK/output.txt"
