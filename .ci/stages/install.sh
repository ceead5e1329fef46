#!/usr/bin/env bash
# Uses the package from outside the checkout, through a git URL and through a source archive.
source .ci/common.sh

need unzip unzip || skip_stage
install_lab
swift build --product raft
swift build --product history
install "$(swift build --show-bin-path)"/{raft,history} "$CI_WORK/bin"
git checkout --quiet -B main
url=file://$PWD
swift package archive-source --output "$CI_WORK/RaftLabs.zip"
cp -R Tests/Support/Dependent "$CI_WORK/dependent"
checkout=$PWD
cd "$CI_WORK"
unset RAFTLABS_STRICT
without_shared_builds

step "raft and history work without lab"
expect 0 '^raft \[--servers' raft --help
expect 0 '^history FILE' env history --help
printf 'INFO  jepsen.util - 0\t:%s\t:write\t1\n' invoke ok >history.log
expect 0 'linearizable' env history history.log

step "An installed lab creates the same workspace from both sources, and gives a verdict in it"
lab init from-git --from "$url"
lab init from-archive --from RaftLabs.zip
diff -r -x .git from-git from-archive
(cd from-archive && lab start 1 >/dev/null && expect 1 "Fill hole 1.1 first" lab test 1)

(cd "$checkout" && bash .ci/locks.sh)

step "Another package depends on each library"
cd dependent
SOURCE=$url swift_test
SOURCE=$url expect 0 '^\| Queries \| 64 \| [0-9]+' swift run throughput 1
SOURCE=$url bash "$checkout/.ci/counter.sh"
SOURCE=$CI_WORK/from-archive expect 0 "is linearizable" swift run --scratch-path .build-archive Checker
