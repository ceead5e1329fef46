#!/usr/bin/env bash
# Checks that the comparison with etcd runs, and that no call fails in it. It asserts nothing about speed.
source .ci/common.sh

# Unpacks Debian 13's etcd 3.5, which also runs on Debian 12, or else the distribution's own etcd. Installing the
# package would also start an etcd service.
download_etcd() (
  cd "$CI_WORK" && mkdir -p lists/partial
  options=()
  mirror=$(apt-get indextargets --format "\$(REPO_URI)" 'Label: Debian' | sed -n 1p)
  if [ -n "$mirror" ]; then
    echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >sources.list
    options=(-o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$PWD/lists")
    options+=(-o "Dir::Cache=$PWD")
  fi
  apt-get "${options[@]}" update && apt-get "${options[@]}" download etcd-server && dpkg --extract etcd-server*.deb .
)

need_go || skip_stage
if ! command -v etcd >/dev/null; then
  download_etcd || missing etcd || skip_stage
  PATH=$CI_WORK/usr/bin:$PATH
fi

swift build -c release --product raft
Tests/Runtime/EtcdComparison/compare.py .build/release/raft --runs 1
go run Tests/Runtime/EtcdComparison/core.go
