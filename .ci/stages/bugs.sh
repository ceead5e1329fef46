#!/usr/bin/env bash
# Checks that the tests catch the known bugs: all that cap or limit the mark, and a twelfth of the others.
source .ci/common.sh

# sample FOLDER: prints the IDs of the bugs to check.
sample() {
  awk -v offset=$((CI_SAMPLE % 12)) '/^==== / { id = $2; sub(":", "", id); if (count++ % 12 == offset) print id }
    /^category: (safety|rule)/ { print id }' "$1"/*.bugs | sort -u
}

install_lab
for lesson in $lessons; do
  step "Lesson $lesson"
  if ! is_soak; then
    sample Tests/Zoo/"$lesson"-* | xargs lab bugs "$lesson"
    continue
  fi
  lab bugs "$lesson"
  # That stops at the first test that catches a bug, but another may report a harmless bug as unsafe.
  lab bugs "$lesson" --all
done

is_soak || exit 0
step "No bug is a duplicate of another"
lab bugs --check

step "The real cluster"
lab bugs cluster

mutated=(Tests/Zoo/*/survivors.txt)
lesson=$((CI_SAMPLE % ${#mutated[@]} + 1))
step "Lesson $lesson: the tests catch every mutation that survivors.txt does not explain"
lab mutate $lesson
