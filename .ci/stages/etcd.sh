#!/usr/bin/env bash
# Checks that the comparison with etcd runs, and that no call fails in it. It asserts nothing about speed.
source .ci/common.sh

need_go || skip_stage
# Installing the package would also start an etcd service.
if ! command -v etcd >/dev/null; then
  (cd "$CI_WORK" && apt-get download etcd-server && dpkg --extract etcd-server*.deb .) || missing etcd || skip_stage
  PATH=$PATH:$CI_WORK/usr/bin
fi

swift build -c release --product raft
Tests/Runtime/EtcdComparison/compare.py .build/release/raft --runs 1
go run Tests/Runtime/EtcdComparison/core.go
