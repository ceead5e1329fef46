#!/usr/bin/env bash
# Compiles the code that runs in WebAssembly as Embedded Swift. The `wasm` stage runs it.
source .ci/common.sh

step "The lessons, the simulator and the playgrounds"
swift run lab play --output "$CI_WORK/play.html"

step "The seeded run that is compared with a native one"
compile=(swiftc -target wasm32-unknown-none-wasm -enable-experimental-feature Embedded -wmo -parse-as-library
  -swift-version 6 -package-name RaftLabs -I "$CI_WORK" -I .build/lab/web -emit-module)
"${compile[@]}" -o "$CI_WORK/SeededRun.swiftmodule" -module-name SeededRun Tests/Analysis/SeededRun/*.swift
"${compile[@]}" -o "$CI_WORK/Exports.swiftmodule" -module-name Exports Tests/Analysis/SeededRun/WebAssembly/*.swift
