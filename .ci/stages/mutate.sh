#!/usr/bin/env bash
# Checks that a lesson's tests catch every mutation that survivors.txt does not explain. The argument is the lesson.
source .ci/common.sh

swift run lab mutate "$1"
