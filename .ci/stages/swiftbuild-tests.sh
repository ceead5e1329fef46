#!/usr/bin/env bash
# Runs all tests with Swift Build, which is the default from Swift 6.4.
source .ci/common.sh

allow_one_swiftpm_crash
without_shared_builds
need_browser || true
RAFTLABS_BUILD_SYSTEM=swiftbuild swift_test --build-system swiftbuild
