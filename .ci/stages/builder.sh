#!/usr/bin/env bash
# Installs the package as the guides describe, and runs their services in packages that depend on it.
# shellcheck disable=SC2119 # swift_test needs no options.
source .ci/common.sh

install_lab
for program in raft history; do swift build --product $program; done
install "$(swift build --show-bin-path)"/{raft,history} "$CI_WORK/bin"
need unzip unzip
swift package archive-source --output "$CI_WORK/RaftLabs.zip"
url=file://$PWD guide=$PWD/Notes/guides/state-machine.md checkouts=("$PWD")
if need_previous_release; then checkouts=("$CI_WORK/previous" "$PWD"); fi
cd "$CI_WORK"
unset RAFTLABS_STRICT

# build PRODUCT FILE
build() { swift build --product "$1" && install "$(swift build --show-bin-path)/$1" "$2"; }

step "raft and history work without lab"
expect 0 '^raft \[--servers' raft --help
expect 0 '^history FILE' env history --help
printf 'INFO  jepsen.util - 0\t:%s\t:write\t1\n' invoke ok >history.log
expect 0 'linearizable' env history history.log

step "An installed lab creates the same workspace from a Git URL and from a source archive"
lab init from-git --from "$url"
lab init RaftLabs --from RaftLabs.zip
diff -r -x .git from-git RaftLabs

# The two services take turns in one folder, so that they share the build of the library.
mkdir service && cd service
export SOURCE=$CI_WORK/RaftLabs
for checkout in "${checkouts[@]}"; do
  step "The lock service and its tests in $checkout/Notes/guides/state-machine.md"
  block() { swift_block "$1" "$checkout/Notes/guides/state-machine.md"; }
  mkdir -p ./Sources/locks ./Tests/LockTests
  block 1 >./Sources/locks/main.swift
  block 2 >Package.swift
  cat >./Tests/LockTests/LockTests.swift <<SWIFT
$(block 3)
func schedule(_ configuration: NodeConfiguration) async throws { $(block 4) }
func observe(_ configuration: NodeConfiguration) async throws { $(block 5) }
@Test func postcondition() throws { $(block 6) }
SWIFT
  [ "$(block 1 | wc -l)" -le 40 ] || fail "the guide's program has more than 40 lines"
  [ -z "$(block 7)" ] || fail "the guide has Swift code that this script does not compile"
  swift_test
done
build locks locks

step "Three processes keep a lock when the leader is killed"
for id in 1 2 3; do start $id ./locks serve $id; done
expect 0 '^held by alice, token 1$' ./locks acquire door alice
expect 0 '^held by alice, token 1$' ./locks acquire door bob
leader=$(grep -h 'is the leader in term' S?.log | sort -n -k 7 | tail -n 1 | cut -c 2)
stop "$leader"
expect 0 '^held by alice, token 1$' ./locks holder door
expect 0 '^free$' ./locks release door 1
expect 0 '^held by bob, token 4$' ./locks acquire door bob

step "Without a majority a command is not executed, and a restarted server restores the majority"
stop $((leader % 3 + 1))
expect 1 'the call was not executed: it timed out' ./locks release door 4
start "$leader" ./locks serve "$leader"
expect 0 '^held by bob, token 4$' ./locks holder door
stop "${!pids[@]}"

step "The test fails as the guide shows if the tokens are random"
sed -i 's/token: position/token: .random(in: 100...999)/' ./Sources/locks/main.swift
expect 1 'Caught error' swift test --filter locksSurviveFaults
grep -F "$(grep '^The state machine is not deterministic' "$guide")" "$CI_WORK/output.txt"

for checkout in "${checkouts[@]}"; do
  step "The counter and its tests in $checkout/Tests/Support/Dependent"
  rm -r Sources Tests && cp -R "$checkout"/Tests/Support/Dependent/* .
  swift_test
done
expect 0 '^\| Queries \| 64 \| [0-9]+' swift run throughput 1
SOURCE=$url expect 0 "is linearizable" swift run --scratch-path .build-git Checker

# From 32,768 on, the system assigns ports to outgoing connections.
port=$((10000 + RANDOM % 9000))
export COUNTER_SERVERS=1=127.0.0.1:$((port + 1)),2=127.0.0.1:$((port + 2)),3=127.0.0.1:$((port + 3))
expect_outdated_server_to_stop() { expect 1 "$1" timeout 60 ./outdated serve 3 S3; }

step "Build the counter, and a version that knows neither its bill command nor its snapshot format"
build counter current
sed -i 's/hasPrefix("bill ")/hasPrefix("none ")/' ./Sources/CounterService/CounterCommand.swift
sed -i 's/"counter-1"/"counter-0"/' ./Sources/CounterService/Counter.swift
build counter outdated

step "Three processes count and bill"
for id in 1 2 3; do start $id ./current serve $id S$id; done
await '^count 0, billed 0$' ./current get
expect 0 '^3$' ./current increment 3
await '^count 3, billed 3$' ./current get

step "A server stops at a command that it does not know, and again after a restart"
stop 3
await '^count 3, billed 3$' ./current get
expect_outdated_server_to_stop 'S3 must stop: the state machine failed at index [0-9]+: unknown command "bill [1-3]"'
expect_outdated_server_to_stop "$(grep -E 'S3 must stop' "$CI_WORK/output.txt")"

step "A server stops at a snapshot that it cannot read"
expect 0 '^203$' ./current increment 200
for id in 1 2; do await "S$id has a snapshot through" cat "S$id.log"; done
expect_outdated_server_to_stop 'S3 must stop: the snapshot through .* cannot be read: expected the format counter-0'

step "The current version finds the log intact, catches up, and completes a quorum"
start 3 ./current serve 3 S3
await 'S3 started in term [0-9]+ with no snapshot and a log that ends at [1-9]' cat S3.log
stop 1
await '^count 203, billed 203$' ./current get
expect 0 '^204$' ./current increment

step "A server does not start from a stored snapshot that it cannot read"
stop 2 3
expect_outdated_server_to_stop 'S3 cannot start from .* cannot be read: expected the format counter-0'

step "The count survives the death of all processes"
for id in 1 2 3; do start $id ./current serve $id S$id; done
for id in 1 2 3; do await "S$id started in term [0-9]+ with a snapshot through" cat "S$id.log"; done
await '^count 204, billed 204$' ./current get
