#!/usr/bin/env bash
# Checks that stalls, kills and changes to the course give no wrong mark, and that hidden tests stay hidden.
source .ci/common.sh

swift build --product grader
python3 .ci/grading_events.py "$CI_WORK"
