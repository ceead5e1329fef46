#!/usr/bin/env bash
# Checks that students and the grader see the same marks, and that the printed replay commands work.
source .ci/common.sh

install_lab
python3 .ci/marks.py "$CI_WORK"
