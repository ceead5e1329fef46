#!/usr/bin/env bash
# Checks that the benchmarks run. It asserts nothing about their speed.
source .ci/common.sh

swift run lab bench --runs 1
