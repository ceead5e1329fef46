#!/usr/bin/env bash
# Tests the CI scripts themselves.
source .ci/common.sh

without_shared_builds
PYTHONPATH=$PWD/.ci python3 -m unittest discover --start-directory .ci/tests --verbose
