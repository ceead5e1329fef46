#!/usr/bin/env bash
# Runs clusters of real processes under faults, with Redis clients, and through an upgrade.
source .ci/common.sh

install_lab
swift build --product raft

step "Histories are linearizable while servers are killed, paused and partitioned"
lab cluster trial --rounds 5 --always kill
lab cluster trial --rounds 5 --servers 5

step "Backups, restores, replacements, resets and moves keep the data and the majority"
lab cluster trial --rounds 6 --servers 5 --always operator --seed "$CI_SAMPLE"
lab cluster trial --rounds 2 --servers 5 --always reset

step "A server with a full disk refuses writes or stops, and loses nothing"
if unshare --map-root-user --mount true; then
  unshare --map-root-user --mount Tests/Runtime/ClusterTests/full-disk "$CI_WORK/full"
  unshare --map-root-user --mount lab cluster trial --rounds 3 --always full-disk

  step "A leader hands over when it is stopped, and a failed connection is explained"
  if need ip iproute2; then
    unshare --map-root-user --mount --net Tests/Runtime/ClusterTests/processes.py .build/debug/raft
  fi
else
  skip "full disks, signals and host names: the kernel does not allow user and mount namespaces"
fi

step "redis-cli and redis-benchmark work"
if need redis-benchmark redis-tools; then Tests/Runtime/ClusterTests/redis "$CI_WORK/cluster"; fi

step "The replies are those of redis-server, and redis-py works"
# Debian's redis-py is installed for Debian's Python, which need not be the first on the PATH.
has_redis_py() { /usr/bin/python3 -c 'import redis' 2>/dev/null; }
has_redis_py || install_package python3-redis
if need redis-server redis-server && { has_redis_py || missing redis-py; }; then
  /usr/bin/python3 Tests/Runtime/ClusterTests/redis_compatibility.py .build/debug/raft "$CI_SAMPLE" 20
fi

if is_soak; then
  step "A cluster under constant load leaks neither memory nor files"
  lab cluster endurance --minutes 20
fi

step "A cluster of the latest release can be upgraded one server at a time"
need_previous_release && need redis-cli redis-tools || exit 0
swift build --product raft --package-path "$CI_WORK/previous"
old=$CI_WORK/previous/.build/debug/raft new=$PWD/.build/debug/raft port=$((10000 + RANDOM % 9000)) keys=0
peers=$(for n in {1..5}; do echo "$n=127.0.0.1:$((port + 10 + n))"; done | paste -sd ,)
cd "$CI_WORK"
serve() {
  for n in "${@:2}"; do
    start "$n" "$1" serve --id "$n" --servers "$peers" --data "S$n" --redis "127.0.0.1:$((port + n))"
  done
}
redis() { redis-cli -p $((port + $1)) "${@:2}"; }
take_over() { redis "$1" RAFT TRANSFER "$1" && redis "$1" INFO; }
# Makes each of these servers the leader in turn, writes a key, and checks that the server has all earlier keys.
lead() {
  for leader in "$@"; do
    await '^role:leader' take_over "$leader"
    await '^OK$' redis "$leader" SET "key$((++keys))" value
    expect 0 "^$keys$" redis "$leader" DBSIZE
  done
}
serve "$old" {1..5}; lead {1..5}
await '^OK$' redis 2 RAFT SNAPSHOT

# A folder whose permissions changed is not a copy. A copy leaves quarantine among old servers.
stop 1 2 && chmod 600 S1/lock && mv S2 original && cp -R original S2
for id in 1 2; do serve "$new" $id; await '^quarantined:0' redis $id INFO; done
lead {1..5}

# A new server compares its log with an old survivor's.
stop 1; lead 3; stop 2 4 5
await '^role:(follower|candidate)' redis 3 INFO
serve "$new" 1
await 'committed entries could be lost: send the reset to S3' redis 1 RAFT RESET 1 3
serve "$new" 2; serve "$old" 4 5
for id in 3 4 5; do stop $id; lead 1; serve "$new" $id; lead {1..5}; done
