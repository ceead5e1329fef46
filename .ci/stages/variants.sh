#!/usr/bin/env bash
# Scores an independent solution to the open form of every Raft lab, with its safe and unsafe variants.
source .ci/common.sh

install_lab
python3 -B .ci/variants.py
