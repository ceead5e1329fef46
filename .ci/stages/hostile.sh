#!/usr/bin/env bash
# Grades every hostile submission and malformed archive.
source .ci/common.sh

RAFTLABS_HOSTILE=1 test_targets GraderTests --filter HostileTests
