#!/usr/bin/env bash
# Checks that each hole makes a test pass, and that filling the holes in order earns fair marks. The argument is "all"
# for every lesson. Otherwise it checks every third one.
source .ci/common.sh

if [ "${1-}" = all ]; then exec swift run lab steps; fi
for lesson in $(seq $((CI_SAMPLE % 3 + 1)) 3 "$last_lesson"); do swift run lab steps "$lesson"; done
