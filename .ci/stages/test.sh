#!/usr/bin/env bash
# Runs the README's test command.
source .ci/common.sh

need_browser || true
need zip zip || true
need unzip unzip || true
swift_test
