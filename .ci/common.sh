# shellcheck shell=bash
# Helpers for the stages. Each stage starts in a copy of the checkout, with CI_WORK as an empty folder of its own.
set -euo pipefail

labs=(Labs/[0-9]*)
# shellcheck disable=SC2034 # The stages use it.
last_lesson=${#labs[@]}
# The releases, in order. The fourth and the fifth are both course version 4, and the sixth is version 5.
# shellcheck disable=SC2034
releases=([1]=a69725d2 [2]=cd285d9e [3]=1179732d [4]=b0e6d3c9 [5]=b586658f [6]=aca2b70d)
skipped_status=77

step() { printf '\n== %s\n' "$*"; }

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

# Records a check that this machine cannot run, for the final summary.
skip() { echo "$*" | tee -a "$CI_SKIPPED"; }

# Ends a stage that can check nothing, after `skip` has recorded why.
skip_stage() { exit $skipped_status; }

# Makes later builds compile every module, as a user's first build does.
without_shared_builds() { unset SWIFT_EXEC; }

# Reports a program that could not be installed. That is a failure with CI=true, and a skipped check otherwise.
missing() {
  [ "${CI-}" != true ] || fail "$1 is not installed, and could not be installed"
  skip "everything that needs $1"
  return 1
}

install_package() {
  local log
  log=$({ apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install --yes "$1"; } 2>&1) || tail -n 3 <<<"$log"
}

# need PROGRAM PACKAGE: installs a Debian package unless the program is on the PATH.
need() {
  command -v "$1" >/dev/null && return
  install_package "$2"
  command -v "$1" >/dev/null || missing "$1"
}

# Installs Go with etcd's libraries, which Debian provides in a GOPATH.
need_go() {
  export GO111MODULE=off GOPATH=/usr/share/gocode
  need go golang-go || return
  [ -d "$GOPATH/src/go.etcd.io/etcd" ] || install_package golang-etcd-server-dev
  [ -d "$GOPATH/src/go.etcd.io/etcd" ] || missing "etcd's Go libraries"
}

# Installs a browser, and enables the tests that use it.
need_browser() {
  local browser
  export RAFTLABS_BROWSER=1
  for browser in chromium chromium-browser google-chrome; do
    "$browser" --version 2>/dev/null && return
  done
  # On Ubuntu the package is a stub for a snap, so the browser also has to start.
  need chromium chromium && { chromium --version || missing "a working chromium"; } && return
  unset RAFTLABS_BROWSER
  return 1
}

# Runs `swift test`, fails if no test ran, and records what was skipped. Tests that other stages enable are not listed.
swift_test() {
  local log=$CI_WORK/tests.txt
  if ! swift test "$@" 2>&1 | tee "$log" | grep -v '^◇'; then
    # The tests run in parallel, so thousands of passing ones can follow a failure.
    if grep -q '^✘' "$log"; then step "The tests that failed" && grep '^✘' "$log"; fi
    fail "swift test $*"
  fi
  grep -q 'Test run with [1-9]' "$log" || fail "no test ran: swift test $*"
  # That total includes skipped tests.
  grep -qE 'Test ("|\w+\().* passed after' "$log" || fail "every test was skipped: swift test $*"
  { grep -oE '(Suite|Test) ".*" skipped.*' "$log" || true; } |
    { grep -vE 'optional exercise|RAFTLABS_(HOSTILE|PLAY_PAGE|SITE|FULL_SIZE|VARIANT)' || true; } >>"$CI_SKIPPED"
}

# test_targets TARGETS OPTION...: builds and runs only these comma-separated test targets.
test_targets() { RAFTLABS_SUITES="" RAFTLABS_ALSO=$1 swift_test "${@:2}"; }

# expect STATUS PATTERN COMMAND...: the command must exit with this status, and print a line that matches the pattern.
# Its output is left in $CI_WORK/output.txt.
expect() {
  local status=0
  "${@:3}" >"$CI_WORK/output.txt" 2>&1 || status=$?
  [ $status -eq "$1" ] && grep -E -m 1 -e "$2" "$CI_WORK/output.txt" && return
  cat "$CI_WORK/output.txt"
  fail "expected exit status $1 and \"$2\", got exit status $status: ${*:3}"
}

# shows PATTERN: the last command printed a line that matches the pattern.
shows() { grep -E -m 1 -e "$1" "$CI_WORK/output.txt" || { cat "$CI_WORK/output.txt" && fail "expected \"$1\""; }; }

# SwiftPM 6.3 occasionally crashes while Swift Build plans a build. This runs the calling stage and exits with its
# result, unless that crash made it fail. In that case it returns, so that the stage runs once more.
allow_one_swiftpm_crash() {
  [ -z "${CI_IS_FIRST_ATTEMPT-}" ] || return 0
  if CI_IS_FIRST_ATTEMPT=1 bash "$0" 2>&1 | tee "$CI_WORK/attempt.txt"; then exit 0; fi
  grep -q 'Program crashed' "$CI_WORK/attempt.txt" && grep -q ' in swift-package' "$CI_WORK/attempt.txt" || exit 1
  step "SwiftPM crashed, so this stage runs again"
  git reset --hard --quiet && git clean -dx --force --quiet --exclude=.build
}

# Builds `lab`, and puts a copy of it on the PATH.
install_lab() {
  swift build --product lab
  mkdir -p "$CI_WORK/bin"
  install "$(swift build --show-bin-path)/lab" "$CI_WORK/bin"
  PATH=$CI_WORK/bin:$PATH
}

# need_release COMMIT: lets the copy read the checkout's history, and returns false if that lacks a release.
need_release() {
  [ -z "$CI_OBJECTS" ] || echo "$CI_OBJECTS" >.git/objects/info/alternates
  git cat-file -e "$1^{tree}" 2>/dev/null && return
  if [ -n "${GITHUB_ACTIONS-}" ] && [ -e "$CI_OBJECTS/../shallow" ]; then
    fail "the history lacks release $1; check out with fetch-depth: 0"
  fi
  skip "release $1, which the git history lacks"
  return 1
}

# swift_block N FILE: prints the Nth block of Swift code in a Markdown file.
swift_block() { awk -v wanted="$1" '/^```/ { inside = $0 == "```swift" && ++count == wanted; next } inside' "$2"; }

# extract COMMIT[:PATH] FOLDER: writes the files of a release, or of one of its folders.
extract() { mkdir -p "$2" && git archive "$1" | tar -x -C "$2"; }
