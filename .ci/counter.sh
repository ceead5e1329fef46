#!/usr/bin/env bash
# Runs the example counter as three processes, as Notes/guides/byte-api.md does. The `install` stage calls this
# script in a copy of Tests/Support/Dependent, which it modifies.
# shellcheck source=.ci/common.sh
source "$(dirname "$0")/common.sh"

work=$CI_WORK/counter
mkdir -p "$work"
# From 32,768 on, the system assigns ports to outgoing connections.
port=$((10000 + RANDOM % 9000))
export COUNTER_SERVERS=1=127.0.0.1:$((port + 1)),2=127.0.0.1:$((port + 2)),3=127.0.0.1:$((port + 3))
pids=()
trap 'kill "${pids[@]}" 2>/dev/null || true' EXIT

build() { swift build --product counter && install "$(swift build --show-bin-path)/counter" "$work/$1"; }
counter() { "$work/current" "$@"; }

start() {
  "$work/current" serve "$1" "$work/S$1" 2>"$work/S$1.log" &
  pids[$1]=$!
}

stop() {
  kill -KILL "${pids[$1]}"
  wait "${pids[$1]}" 2>/dev/null || true
  unset "pids[$1]"
}

# await PATTERN COMMAND...: repeats the command until it prints a line that matches the pattern.
await() {
  local end=$((SECONDS + 60))
  until { "${@:2}" 2>&1 || true; } | grep -E -e "$1"; do
    [ $SECONDS -lt $end ] || { tail "$work"/S*.log && fail "timed out waiting for \"$1\" from: ${*:2}"; }
    sleep 0.2
  done
}

expect_outdated_server_to_stop() { expect 1 "$1" timeout 60 "$work/outdated" serve 3 "$work/S3"; }

step "Build the counter, and a version that knows neither its bill command nor its snapshot format"
build current
sed -i.original 's/hasPrefix("bill ")/hasPrefix("none ")/' ./Sources/CounterService/CounterCommand.swift
sed -i.original 's/"counter-1"/"counter-0"/' ./Sources/CounterService/Counter.swift
rm ./Sources/CounterService/*.original
build outdated

step "Three processes count and bill"
for id in 1 2 3; do start $id; done
await '^count 0, billed 0$' counter get
expect 0 '^3$' counter increment 3
await '^count 3, billed 3$' counter get

step "A server stops at a command that it does not know, and again after a restart"
stop 3
await '^count 3, billed 3$' counter get
expect_outdated_server_to_stop 'S3 must stop: the state machine failed at index [0-9]+: unknown command "bill [1-3]"'
expect_outdated_server_to_stop "$(grep -E 'S3 must stop' "$CI_WORK/output.txt")"

step "A server stops at a snapshot that it cannot read"
expect 0 '^203$' counter increment 200
for id in 1 2; do await "S$id has a snapshot through" cat "$work/S$id.log"; done
expect_outdated_server_to_stop 'S3 must stop: the snapshot through .* cannot be read: expected the format counter-0'

step "The current version finds the log intact, catches up, and completes a quorum"
start 3
await 'S3 started in term [0-9]+ with no snapshot and a log that ends at [1-9]' cat "$work/S3.log"
stop 1
await '^count 203, billed 203$' counter get
expect 0 '^204$' counter increment

step "A server does not start from a stored snapshot that it cannot read"
for id in 2 3; do stop $id; done
expect_outdated_server_to_stop 'S3 cannot start from .* cannot be read: expected the format counter-0'

step "The count survives the death of all processes"
for id in 1 2 3; do start $id; done
for id in 1 2 3; do await "S$id started in term [0-9]+ with a snapshot through" cat "$work/S$id.log"; done
await '^count 204, billed 204$' counter get
