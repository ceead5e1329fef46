# shellcheck shell=bash
# Helpers for the stages. Each stage starts in a copy of the checkout, with CI_WORK as an empty folder of its own.
set -euo pipefail

# The latest release, whose programs must keep working.
previous_release=e6c75ecf
labs=(Labs/[0-9]*)
# Lessons 6, 8 and 10 compile the shared modules with other flags. Taking them last avoids several rebuilds.
# shellcheck disable=SC2034 # The stages use it.
lessons="$(seq ${#labs[@]} | grep -vxE '6|8|10' | xargs) 6 8 10"

is_soak() { [ -n "${CI_SOAK-}" ]; }

step() { printf '\n== %s (at %d s)\n' "$*" $SECONDS; }

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

# Records a check that this machine cannot run, for the final summary.
skip() { echo "$*" | tee -a "${CI_SKIPPED-/dev/null}"; }

# Reports something that could not be installed. That is a failure with CI=true, and a skipped check otherwise.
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

# Runs `swift test` with the tools, fails if no test ran, and records what was skipped. Tests that other stages enable
# are not listed.
swift_test() {
  local log=$CI_WORK/tests.txt
  if ! RAFTLABS_TOOLS=1 swift test "$@" 2>&1 | tee "$log" | grep -v '^◇'; then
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

# await PATTERN COMMAND...: repeats the command for up to ten minutes, until it prints a line that matches the pattern.
await() {
  local end=$((SECONDS + 600))
  until { "${@:2}" 2>&1 || true; } | grep -E -e "$1"; do
    [ $SECONDS -lt $end ] || fail "expected \"$1\" from: ${*:2}"$'\n'"$("${@:2}" 2>&1 | tail)"
    sleep 0.2
  done
}

# start ID COMMAND...: runs a server in the background, with its log in S<ID>.log. `stop ID...` kills servers.
pids=()
start() { "${@:2}" 2>"S$1.log" & pids[$1]=$!; }
stop() {
  local id
  for id in "$@"; do kill -KILL "${pids[id]}" && { wait "${pids[id]}" 2>/dev/null || true; } && unset "pids[id]"; done
}

# solve LESSON: fills a lab with the reference solution.
solve() { cp Sources/"$1"-*/*.swift Labs/"$1"-*/; }

# Undoes a student's work.
start_over() { git checkout --quiet . && git clean -dxff --quiet --exclude=/.build; }

# Builds `lab`, and puts a copy of it on the PATH.
install_lab() {
  swift build --product lab
  mkdir -p "$CI_WORK/bin"
  install "$(swift build --show-bin-path)/lab" "$CI_WORK/bin"
  PATH=$CI_WORK/bin:$PATH
}

# Writes the files of the latest release to $CI_WORK/previous.
need_previous_release() {
  local git=(git -c "safe.directory=$CI_CHECKOUT" -C "$CI_CHECKOUT")
  "${git[@]}" cat-file -e $previous_release || missing "release $previous_release (from the Git history)" || return
  mkdir "$CI_WORK/previous" && "${git[@]}" archive $previous_release | tar -x -C "$CI_WORK/previous"
}

# swift_block N FILE: prints the Nth block of Swift code in a Markdown file.
swift_block() { awk -v wanted="$1" '/^```/ { inside = $0 == "```swift" && ++count == wanted; next } inside' "$2"; }
