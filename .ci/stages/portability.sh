#!/usr/bin/env bash
# Runs the built tests and lab 1 as an ordinary user who has only Swift and sees more cores than are available.
source .ci/common.sh

command -v dpkg >/dev/null || { skip "a minimal PATH, which is derived from Debian's packages" && exit; }
RAFTLABS_TOOLS=1 swift build --build-tests
tests=$(swift build --show-bin-path)/RaftLabsPackageTests.xctest
install_lab
course=$PWD bin=$CI_WORK/bin home=$CI_WORK/home
mkdir "$home" "$CI_WORK/git"
ln -s "$(command -v git)" "$CI_WORK/git"
dpkg --listfiles bash binutils coreutils dash findutils grep sed | grep -E '^(/usr)?/bin/.' | xargs ln -sf -t "$bin"

# As with swiftly, each of the toolchain's programs is a link to one proxy.
tools=$(swiftc -print-target-info | sed -n 's|.*"runtimeResourcePath": "\(.*\)/lib/swift".*|\1/bin|p')
cat >"$bin/proxy" <<SCRIPT
#!/bin/sh
PATH="$tools:\$PATH" exec "$tools/\${0##*/}" "\$@"
SCRIPT
chmod +x "$bin/proxy"
for tool in "$tools"/{swift,clang,llvm}*; do ln -sf proxy "$bin/${tool##*/}"; done

user=(env --ignore-environment "HOME=$home" "PATH=$bin")
if [ "$(id -u)" = 0 ]; then
  chmod o+x "$CI_WORK/.."
  chown 65534:65534 "$home"
  user=(setpriv --reuid 65534 --regid 65534 --clear-groups "${user[@]}")
  "${user[@]}" ls "$tests" "$tools/swift" || { skip "an ordinary user, who cannot read these files" && exit; }
else
  skip "a course that belongs to another user"
fi
clang -shared -fPIC .ci/many-cores.c -o "$CI_WORK/many-cores.so"
clang -shared -fPIC .ci/no-locks.c -o "$CI_WORK/no-locks.so"
core=$(python3 -c 'import os; print(min(os.sched_getaffinity(0)))')
throttled=(taskset --cpu-list "$core" "${user[@]}" "LD_PRELOAD=$CI_WORK/many-cores.so")

step "The tests pass on one core that looks like 16, and each skipped test gives a reason"
expect 0 'Test run with [1-9].* passed' "${throttled[@]}" "$tests" --testing-library swift-testing
shows 'skipped: "git is not installed"'
if grep -E '(Suite|Test) .* skipped\.$' "$CI_WORK/output.txt"; then fail "these give no reason"; fi

step "lab init reads another user's repository, and a read-only folder"
git archive --prefix=shared/ HEAD | tar -x -C "$CI_WORK"
find "$CI_WORK/shared" -type f -exec chmod a-w {} +
cd "$home"
"${user[@]}" "PATH=$bin:$CI_WORK/git" lab init cloned --from "$course"
"${user[@]}" lab init original --from "$CI_WORK/shared"
diff -r -x .git cloned original

step "Lab 1 is solved, tested and played"
cd original
"${user[@]}" cp Sources/1-LeaderElection/*.swift Labs/1-LeaderElection
expect 0 "Mark: 100 of 100" "${user[@]}" lab test 1
expect 0 "Open this page" "${user[@]}" lab play 1

step "A copy that is reached through a link tests its own code, and leaves the original alone"
"${user[@]}" cp -a . ../copy
ln -s copy ../link
cd ../link
"${user[@]}" sed -i 's/guard reply.term == term, /guard /' Labs/1-LeaderElection/Election.swift
expect 1 "Mark: 60 of 100" "${user[@]}" "PWD=$PWD" lab test 1
cd ../original
expect 0 "Mark: 100 of 100" "${throttled[@]}" lab test 1

step "A fault of the machine or the course leaves the progress alone"
cp .progress.json "$CI_WORK/progress.json"
expect 70 "cannot lock" "${user[@]}" "LD_PRELOAD=$CI_WORK/no-locks.so" lab test 1
echo 'let broken: Int = ""' >>Tests/LabSuite/Memory.swift
expect 70 "failed in Tests/LabSuite/Memory.swift" "${user[@]}" lab test 1
cp {"$course",.}/Tests/LabSuite/Memory.swift
cmp .progress.json "$CI_WORK/progress.json"

step "A changed signature is the student's error"
"${user[@]}" sed -i 's/hasQuorum/hasMajority/' Labs/1-LeaderElection/*.swift
expect 1 "The errors are in code that calls yours" "${user[@]}" lab test 1
