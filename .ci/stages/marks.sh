#!/usr/bin/env bash
# Checks that students and the grader see the same marks, and that the printed replay commands work.
source .ci/common.sh

install_lab
if need python3 python3; then python3 .ci/marks.py "$CI_WORK"; fi
