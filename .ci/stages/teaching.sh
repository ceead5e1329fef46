#!/usr/bin/env bash
# Checks that the commands of Notes/guides/teaching.md produce the right marks.
source .ci/common.sh

need zip zip || skip_stage
Tests/Grading/GraderTests/teach-one-term.sh "$CI_WORK/term"
