#!/usr/bin/env bash
# Checks that the products and the public API have no breaking change since the last release.
source .ci/common.sh

release=${releases[-1]}
need_release "$release" || skip_stage
extract "$release" "$CI_WORK/$release"
python3 .ci/api-changes.py "$CI_WORK/api" . "$CI_WORK/$release"
