#!/usr/bin/env bash
# Checks that each handout's closing exercise produces the violation that its answer key describes.
source .ci/common.sh

install_lab
python3 .ci/exercises.py
