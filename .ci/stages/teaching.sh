#!/usr/bin/env bash
# Checks that the commands of Notes/guides/teaching.md produce the right marks.
source .ci/common.sh

if need zip zip; then Tests/Grading/GraderTests/teach-one-term.sh "$CI_WORK/term"; fi
