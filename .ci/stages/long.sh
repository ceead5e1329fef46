#!/usr/bin/env bash
# Runs all tests at their full size.
source .ci/common.sh

need_browser || true
RAFTLABS_FULL_SIZE=1 swift_test
