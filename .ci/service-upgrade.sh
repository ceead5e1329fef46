#!/usr/bin/env bash
# Runs the lock service from a release's guide on that release, and upgrades it to this checkout with its data. The
# `upgrade` stage calls this script with the folder of the release.
source .ci/common.sh

release=$1 checkout=$PWD
guide=$release/Notes/guides/state-machine.md
pids=() grants=()
mkdir -p "$CI_WORK/service/Sources/locks"
cd "$CI_WORK/service"

# build NAME PACKAGE: builds the program with this copy of the library.
build() {
  swift_block 2 "$guide" | sed "s|\.\./RaftLabs|$2|; s|\"RaftLabs\"|\"${2##*/}\"|; /testTarget/d" >Package.swift
  swift build --scratch-path ".build-$1"
  install ".build-$1/debug/locks" "$1"
}

# start PROGRAM ID...
start() {
  local id
  for id in "${@:2}"; do
    "./$1" serve "$id" &
    pids[id]=$!
  done
}

stop() {
  local id
  for id in "$@"; do
    kill -KILL "${pids[id]}"
    wait "${pids[id]}" 2>/dev/null || true
  done
}

# acquire PROGRAM: acquires one more lock.
acquire() { grants+=("$(expect 0 '^held by alice, token' "./$1" acquire "lock-${#grants[@]}" alice)"); }

# verify PROGRAM: every lock still has its owner and its token.
verify() {
  local lock
  for lock in "${!grants[@]}"; do
    [ "$("./$1" holder "lock-$lock")" = "${grants[lock]}" ] || fail "expected lock-$lock to be ${grants[lock]}"
  done
  echo "The $1 client finds all ${#grants[@]} locks."
}

step "The release's lock service builds with both libraries"
swift_block 1 "$guide" | sed 's/"data-\\(id)")/&.withFrequentSnapshots/' >./Sources/locks/main.swift
cat >>./Sources/locks/main.swift <<'SWIFT'
extension NodeConfiguration {
  var withFrequentSnapshots: Self {
    var configuration = self
    configuration.settings.snapshots.interval = 2048
    return configuration
  }
}
SWIFT
build old "$release"
build new "$checkout"

step "New servers recover the old ones' snapshots and logs"
start old 1 2 3
for _ in {1..40}; do acquire old; done
stop 1 2 3
grep -rqF '"grants"' data-? || fail "the old servers took no snapshot"
start new 1 2 3
verify new
acquire new
stop 1 2 3

step "A running service is upgraded one server at a time, and serves both clients"
rm -r data-?
grants=()
start old 1 2 3
for _ in {1..20}; do acquire old; done
for id in 1 2 3; do
  stop $id
  for _ in {1..20}; do
    acquire old
    acquire new
  done
  start new $id
  verify old
done
stop 1
verify new
stop 2 3
