#!/usr/bin/env bash
# Compares the cluster's replies with those of redis-server, and uses it with redis-py.
source .ci/common.sh

# Debian's redis-py is installed for Debian's Python, which need not be the first on the PATH.
python=/usr/bin/python3
has_redis_py() { $python -c 'import redis' 2>/dev/null; }

need redis-server redis-server || skip_stage
has_redis_py || install_package python3-redis
has_redis_py || missing redis-py || skip_stage
swift build --product raft
$python Tests/Runtime/ClusterTests/redis_compatibility.py "$(swift build --show-bin-path)/raft" "$CI_SAMPLE" 20
