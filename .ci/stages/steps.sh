#!/usr/bin/env bash
# Checks that each hole makes a test pass, and that filling the holes in order earns fair marks. The argument is "all"
# for every lesson. Otherwise it checks the changed lessons, but at least three.
source .ci/common.sh

if [ "${1-}" = all ]; then exec swift run lab steps; fi
for lesson in $CI_LESSONS; do swift run lab steps "$lesson"; done
