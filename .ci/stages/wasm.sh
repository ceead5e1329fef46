#!/usr/bin/env bash
# Checks that the servers behave the same in WebAssembly as natively.
source .ci/common.sh

step "Servers run in a web page"
# An archive does not keep the executable bit.
chmod -x Sources/Visualization/WebAssembly/build
swift run lab play 6 --reference --output "$CI_WORK/play.html"
chmod +x Sources/Visualization/WebAssembly/build
if need_browser; then RAFTLABS_PLAY_PAGE=$CI_WORK/play.html test_targets ViewerTests --filter PlayPageTests; fi

step "The website's playground has live servers"
swift run lab book "$CI_WORK/site"
grep -q '"liveLessons":\[1,2,' "$CI_WORK/site/playground.html" || fail "the playground plays only recordings"
if need_browser; then
  RAFTLABS_SITE=$CI_WORK/site test_targets ViewerTests --filter 'SitePlaygroundTests|ChallengePageTests'
fi

step "The lessons and the simulator stay within Embedded Swift"
Tests/Analysis/Embedded/check | tee "$CI_WORK/embedded.txt"
sed -n 's/^skipped: /Embedded Swift: /p' "$CI_WORK/embedded.txt" >>"$CI_SKIPPED"
