#!/usr/bin/env bash
# Runs the tests that take a sample of their rounds by default at their full size.
source .ci/common.sh

RAFTLABS_FULL_SIZE=1 test_targets ClusterTests --filter PowerLossTests --filter SimulatedHostTests \
  --filter SimulatedResetTests
