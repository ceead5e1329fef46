#!/usr/bin/env bash
# Checks the known bugs. The argument is "check" (all compile), "sample" (a sixth of one lesson), a lesson or "cluster".
source .ci/common.sh

case $1 in
  check) swift run lab bugs --check ;;
  sample) swift run lab bugs $((CI_SAMPLE % last_lesson + 1)) --sample "6:$((CI_SAMPLE / last_lesson % 6))" ;;
  *) swift run lab bugs "$1" ;;
esac
