#!/usr/bin/env bash
# Checks what students see when their code is wrong: their functions, shrunk runs, output, endless loops and the search.
source .ci/common.sh

install_lab
lab_folder=Labs/2-LogReplication

# plant FILE SCRIPT: fills lab 2 with the solution, and edits one of its files with a sed script.
plant() {
  solve 2
  sed -e "$2" "Sources/2-LogReplication/$1" >"$lab_folder/$1"
  if cmp -s "Sources/2-LogReplication/$1" "$lab_folder/$1"; then fail "$2 does not change $1"; fi
}

step "The search rediscovers Figure 8, and lab test names the hole"
plant Replication.swift '/guard log.term(at: index) == term/d'
expect 1 'became the leader of term 4, but its log lacks the committed' lab search 2
shows '^  .* applies '
expect 1 'its log lacks the committed' lab search 2 --only figure8 --play <<<""

step "A capped report, its replay and its page have the same two moments"
expect 1 '^Harm: ' lab test 2
shows 'Replication.commitIndex \((hole )?2.11\)'
moments() { grep -E '^[>!] ' "$CI_WORK/output.txt" | awk '{ print $1, $2 }' | xargs; }
reported=$(moments)
[[ $reported =~ ^\>\ [0-9]+\ !\ [0-9]+$ ]] || fail "the report marks: $reported"
grep -q '^{"is":"moments"' .build/lab/run.html || fail "the page has no moments"
read -ra replay < <(sed -n 's/^Replay:  swift run //p' "$CI_WORK/output.txt")
expect 1 '^First broken rule: ' "${replay[@]}"
[ "$(moments)" = "$reported" ] || fail "the replay marks $(moments), but the report marks $reported"
if grep 'is armed' "$CI_WORK/output.txt"; then fail "the replay lists timers without a filter"; fi
expect 1 'is armed' "${replay[@]}" --kind timer

step "A trap that follows a broken rule is told with that rule, also in its replay"
plant Log.swift 's/removeSubrange(offset(of: index)/removeSubrange(max(0, offset(of: index) - 1)/'
expect 1 '^The run with .* trapped' lab test 2 --only BadNetworks/lossy
shows '^First broken rule: '
reported=$(moments)
read -ra replay < <(sed -n 's/^Replay:  swift run //p' "$CI_WORK/output.txt")
expect 1 '^The run with .* trapped' "${replay[@]}"
[ "$(moments)" = "$reported" ] || fail "the replay marks $(moments), but the report marks $reported"

step "With three bugs, each report is about the failure that it shows"
plant Replication.swift 's/progress.matchIndex >= index/progress.matchIndex.next >= index/'
sed 's/entries += missing/entries += missing[(missing.endIndex + 1)...]/' Sources/2-LogReplication/Log.swift \
  >$lab_folder/Log.swift
sed 's/count < settings.window/count <= settings.window/' Sources/2-LogReplication/Progress.swift \
  >$lab_folder/Progress.swift
expect 1 'Log.store \((hole )?2.3\)' lab test 2
shows '^Harm .* caps the mark'
shows 'The run trapped'
cp Sources/2-LogReplication/Log.swift $lab_folder
expect 1 '^Hint: .* 2.7' lab test 2 --problems
IFS=: read -r file line _ < <(grep 'error: Followers/streams' "$CI_WORK/output.txt")
expect 0 'try expectNothing' sed -n "${line}p" "$file"
expect 1 'Every short sequence of calls to Progress' lab test 2 --only Followers/startsOver
cp Sources/2-LogReplication/Progress.swift $lab_folder
expect 1 '^Hint: .* 2.11' lab test 2

step "A mistake is reported although a later hole of its component is open"
open_hole='s/^import Vocabulary/import Holes; &/; /\/\/ hole 2.9/,/end of hole/c\    hole("2.9")'
plant Progress.swift "$open_hole"
expect 1 '^Hole 2.8 is done' lab test 2
plant Progress.swift "/^    nextIndex = max(nextIndex, matchIndex.next)/d; $open_hole"
expect 1 'Every short sequence of calls to Progress' lab test 2 --only Followers

step "A replay's page unfolds a function whose hole is still open"
solve 2
git checkout --quiet $lab_folder/Replication.swift
expect 1 'View the run in a browser' lab replay 2 LongRuns/churn
grep -qF '"name":"Replication.receive","origin":"lesson"' .build/lab/run.html || fail "the page folds the open hole"

step "A leftover call, a warning and a missing brace are reported with their lines"
plant Progress.swift 's/^import Vocabulary/import Holes; &/; s|// hole 2.9|hole("2.9")|'
expect 1 '^Delete the call to .hole. at .*Progress.swift:[0-9]+' lab test 2 --only Followers
plant Progress.swift 's/nextIndex = request.lastIndex.next/request.lastIndex.next/'
for _ in rebuilt unchanged; do expect 1 'Progress.swift:[0-9]+: warning: ' lab test 2 --only Followers; done
plant Progress.swift 's/{ mode = .streaming }/{ mode = .streaming/'
expect 1 "error: missing '}'" lab test 2
shows '^[0-9]+ \| +if nextIndex == matchIndex.next'

step "A randomized failure is shrunk, fits one screen, and shows output at its event"
plant Replication.swift 's/return configuration.hasQuorum(replicas)/print("replicas", replicas); return replicas.count >= 2/'
expect 1 'shrunk from' lab test 2 --only LongRuns/churn
shows '^ +print: replicas'
[ "$(grep -c -v -E '^  [0-9]+ s  ' "$CI_WORK/output.txt")" -le 40 ] || fail "the report has more than 40 lines"
read -ra replay < <(sed -n 's/^Replay:  swift run //p' "$CI_WORK/output.txt")
if grep -q '^{"is":"source"' .build/lab/run.html; then fail "lab test spends time on the page's code"; fi
grep -q '^{"command":"swift run lab replay 2 ' .build/lab/run.html || fail "the page does not name the replay"
expect 1 'This run was shrunk' "${replay[@]}"
grep '^{"is":"source"' .build/lab/run.html >"$CI_WORK/source.json" || fail "the replay's page has no code"
grep -qF 'return replicas.count >= 2' "$CI_WORK/source.json" || fail "the replay's page lacks the student's code"
if grep -qF '"path":"Sources/' "$CI_WORK/source.json"; then fail "the replay's page has a reference solution"; fi
expect 1 '^The run with .* failed' "${replay[@]}" --original
if grep 'was shrunk' "$CI_WORK/output.txt"; then fail "--original shrank the run"; fi

step "An endless loop is reported at the function that loops, not at one that it calls"
plant Replication.swift 's/^    return highest$/    while isCommitted(highest) {}; return highest/'
expect 1 'The endless loop is in commitIndex' lab test 2 --only Commitment/majority

step "Each handout's closing exercise produces the violation that its answer key describes"
start_over
# shellcheck disable=SC2086 # Each lesson is an argument.
python3 .ci/exercises.py $lessons
