#!/usr/bin/env bash
# Grades a class of 300 with stalls and a restart, and checks the marks and the grader's use of resources.
source .ci/common.sh

swift build --product grader
python3 .ci/large_class.py "$CI_WORK"
