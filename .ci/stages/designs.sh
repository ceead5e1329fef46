#!/usr/bin/env bash
# Runs other Raft designs through labs 1, 2, 4 and 5. The argument "all" adds each single choice, and more seeds.
source .ci/common.sh

install_lab
python3 .ci/designs.py "$@"
