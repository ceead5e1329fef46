#!/usr/bin/env bash
# Builds the website, and checks that its servers and its executed code agree with the native build.
source .ci/common.sh

install_lab
step "Servers run in a web page"
# An archive does not keep the executable bit.
chmod -x Sources/Visualization/WebAssembly/build
lab play 6 --reference --output "$CI_WORK/play.html"
chmod +x Sources/Visualization/WebAssembly/build

step "The website's playground has live servers"
lab book "$CI_WORK/site"
grep -q '"liveLessons":\[1,2,' "$CI_WORK/site/playground.html" || fail "the playground plays only recordings"
if need_browser; then
  RAFTLABS_PLAY_PAGE=$CI_WORK/play.html RAFTLABS_SITE=$CI_WORK/site \
    swift_test --filter 'PlayPageTests|SitePlaygroundTests|ChallengePageTests'
fi

step "The lessons and the simulator stay within Embedded Swift"
Tests/Analysis/Embedded/check | tee "$CI_WORK/embedded.txt"
sed -n 's/^skipped: /Embedded Swift: /p' "$CI_WORK/embedded.txt" >>"$CI_SKIPPED"

is_soak || exit 0
step "The committed lines of each scenario are those that it executes"
RAFTLABS_VARIANT=scenario-code swift_test --scratch-path "$CI_WORK/build"
grep -q 'the lines that its events execute" passed' "$CI_WORK/tests.txt" || fail "the code was not compared"
