#!/usr/bin/env bash
# Checks the known bugs. The argument is "check" (all compile), "sample" (1 slice of 48 is caught), or a lesson.
source .ci/common.sh

case $1 in
  check) swift run lab bugs --check ;;
  sample) swift run lab bugs $((CI_SAMPLE % 8 + 1)) --sample "6:$((CI_SAMPLE / 8 % 6))" ;;
  *) swift run lab bugs "$1" ;;
esac
