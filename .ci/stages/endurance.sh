#!/usr/bin/env bash
# Checks that a cluster under constant load leaks neither memory nor files.
source .ci/common.sh

swift run lab cluster endurance --minutes 20
