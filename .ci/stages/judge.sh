#!/usr/bin/env bash
# Compiles the harness and every lab suite as the grader's judge, where servers are proxies for another process.
source .ci/common.sh

RAFTLABS_VARIANT=judge RAFTLABS_SUITES=$(seq -s , "$last_lesson") swift build --build-tests --scratch-path .build/judge
