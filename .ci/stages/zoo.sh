#!/usr/bin/env bash
# Checks the known bugs. The argument is "check" (all compile), "sample" (a sixth of each changed lesson), a lesson
# or "cluster".
source .ci/common.sh

case $1 in
  check) swift run lab bugs --check ;;
  sample)
    for lesson in $CI_LESSONS; do swift run lab bugs "$lesson" --sample "6:$((CI_SAMPLE / last_lesson % 6))"; done
    ;;
  cluster) swift run lab bugs cluster ;;
  *)
    swift run lab bugs "$1"
    # That stops at the first test that catches a bug, but another may report a harmless bug as unsafe.
    swift run lab bugs "$1" --all
    ;;
esac
