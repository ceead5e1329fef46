# shellcheck shell=bash
# Chooses the slow stages of a run. `.ci/run` provides `repository`, which runs git in the checkout.

# The minutes that the stages of every commit leave of half an hour, with a margin for slower machines.
budget=10

slow_stages() { grep -v '^#' .ci/slow-stages.txt; }

# Prints the paths that differ from RAFTLABS_CI_BASE, or else from origin's main branch, the last commit or its parent.
changed_paths() {
  local base paths
  for base in ${RAFTLABS_CI_BASE:+"$RAFTLABS_CI_BASE"} origin/main HEAD HEAD~1; do
    paths=$(repository diff --name-only --no-renames --merge-base "$base" --) || continue
    paths+=$'\n'$(repository ls-files --others --exclude-standard)
    if [ "$paths" != $'\n' ]; then echo "$paths" && return; fi
  done
}

# Prints the paths of the commits from the four hours before the last one. A clone does not show where a push began.
recent_paths() {
  local time
  time=$(repository log -1 --format=%ct) || return 0
  # The first commit of a shallow clone appears to add every file.
  repository log --since="@$((time - 4 * 3600))" --min-parents=1 --name-only --format=
}

# choose_stages TURN: prints the stages that fit the budget. Those with the most changed paths come first, then those
# that recent commits affect, and then the others. TURN rotates the order among equals.
choose_stages() {
  local changed recent count stage minutes parts pattern place=$1 left=$budget
  changed=$(changed_paths 2>/dev/null) recent=$(recent_paths 2>/dev/null) count=$(slow_stages | wc -l)
  slow_stages | while read -r stage minutes parts; do
    pattern="${parts// /|}|stages/${stage/#zoo-*/zoo}.sh"
    echo "$(grep -cE "$pattern" <<<"$changed") $(grep -cE -m 1 "$pattern" <<<"$recent") $((place++ % count)) $stage $minutes"
  done | sort -k1,1nr -k2,2nr -k3,3n | while read -r _ _ _ stage minutes; do
    if [ "$minutes" -le "$left" ]; then echo "$stage" && left=$((left - minutes)); fi
  done
}
