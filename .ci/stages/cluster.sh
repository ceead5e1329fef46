#!/usr/bin/env bash
# Runs clusters of real processes under faults.
source .ci/common.sh

step "Histories are linearizable while servers are killed, paused and partitioned"
swift run lab cluster trial --rounds 5 --always kill
swift run lab cluster trial --rounds 5 --servers 5

step "Backups, restores, replacements, resets and moves keep the data and the majority"
swift run lab cluster trial --rounds 6 --servers 5 --always operator --seed "$CI_SAMPLE"
swift run lab cluster trial --rounds 2 --servers 5 --always reset

step "A server with a full disk refuses writes or stops, and loses nothing"
if unshare --map-root-user --mount true; then
  swift build --product raft
  unshare --map-root-user --mount Tests/Runtime/ClusterTests/full-disk "$CI_WORK/full"
  unshare --map-root-user --mount swift run lab cluster trial --rounds 3 --always full-disk

  step "A leader hands over when it is stopped, and a failed connection is explained"
  if need ip iproute2; then
    unshare --map-root-user --mount --net Tests/Runtime/ClusterTests/processes.py .build/debug/raft
  fi
else
  skip "full disks, signals and host names: the kernel does not allow user and mount namespaces"
fi

step "redis-cli and redis-benchmark work"
if need redis-benchmark redis-tools; then Tests/Runtime/ClusterTests/redis "$CI_WORK/cluster"; fi

swift build --product raft
for release in "${releases[@]:3}"; do
  step "A cluster of release $release can be upgraded one server at a time"
  need_release "$release" || continue
  old=$CI_WORK/$release/package
  extract "$release" "$old"
  swift build --product raft --package-path "$old"
  python3 .ci/rolling-upgrade.py "$old/.build/debug/raft" .build/debug/raft "$CI_WORK/$release/data"
done
