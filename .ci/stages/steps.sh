#!/usr/bin/env bash
# Checks that each hole makes a test pass, and that filling the holes in order earns fair marks.
source .ci/common.sh

swift run lab steps
