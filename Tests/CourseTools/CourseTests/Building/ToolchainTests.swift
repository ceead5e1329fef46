import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

/// Each fake `swift` is a shell script that logs its calls in `calls`. Like the toolchain manager swiftly, it is a
/// proxy for a toolchain elsewhere, which is in `usr`.
@Suite("Other toolchains", .deadline)
struct ToolchainTests {
  /// For each call of the fake `swift`, except for version queries, whether it requested static linking.
  private func staticLinks(in checkout: Checkout) throws -> [Bool] {
    try checkout.text(of: "calls").lines.filter { !$0.contains("--version") }.map {
      $0.contains("--static-swift-stdlib")
    }
  }

  @Test("a static link that fails falls back to a dynamic one, and is not tried again")
  func fallsBack() throws {
    try withFakeSwift("case \"$*\" in *--static*) echo 'error: link command failed'; exit 1;; esac") {
      build, checkout in
      let printed = CapturedOutput()
      let outputs = try (1...2).map { _ in try build.runLinkingStatically([], on: printed.terminal) }
      #expect(outputs.allSatisfy { $0 == nil })
      #expect(try staticLinks(in: checkout) == [true, false, false])
      #expect(printed.standardError.contains("Linking it dynamically"))
    }
  }

  @Test("a crash of SwiftPM is retried once, and is never reported as a compile error")
  func crashes() throws {
    try withFakeSwift("[ -e \"$0.crashed\" ] || { : >\"$0.crashed\"; kill -SEGV $$; }") { build, checkout in
      let output = try build.run([], on: .silent)
      let calls = try checkout.text(of: "calls")
      #expect(output == nil && calls.lines.count == 2)
    }
    try withFakeSwift("kill -SEGV $$") { build, _ in
      let error = #expect(throws: CommandError.self) { try build.run([], on: .silent) }
      #expect(error?.message.contains("crashed twice") == true)
    }
  }

  @Test("a compile error is not mistaken for a failed static link")
  func compileError() throws {
    try withFakeSwift("echo 'Labs/A.swift:1:1: error: expected expression'; exit 1") { build, checkout in
      let output = try build.runLinkingStatically([], on: .silent)
      #expect(output?.files == ["Labs/A.swift"])
      #expect(try staticLinks(in: checkout) == [true])
    }
  }

  @Test(
    "a toolchain without Swift Testing gets installation advice",
    arguments: ["no such module 'Testing'", "plugin for module 'TestingMacros' not found"])
  func missingTesting(message: String) throws {
    try withFakeSwift("echo \"Tests/LabSuite/Lab.swift:6:8: error: \(message)\"; exit 1") { build, _ in
      let error = try #require(throws: CommandError.self) { try build.run([], on: .silent) }
      #expect(error.kind == .environment && error.message.contains("install Xcode"))
    }
  }

  @Test("the build system is always specified, and an unknown one is rejected")
  func buildSystem() throws {
    try withFakeSwift("") { build, checkout in
      let output = try build.run([], on: .silent)
      #expect(output == nil)
      #expect(try checkout.text(of: "calls").contains("--build-system native"))
    }
    #expect(try BuildFolder.System.selected(in: [:]) == nil)
    #expect(try BuildFolder.System.selected(in: ["RAFTLABS_BUILD_SYSTEM": "swiftbuild"]) == .swiftbuild)
    #expect(throws: CommandError.self) { try BuildFolder.System.selected(in: ["RAFTLABS_BUILD_SYSTEM": "xcode"]) }
  }

  /// The script of a fake `swift` that rejects the native build system.
  private static let withoutNative = "case \"$*\" in *'--build-system native'*) exit 64;; esac"

  @Test("Swift Build is the default only if SwiftPM rejects the native build system")
  func withoutNativeBuildSystem() throws {
    let cases: [(String, BuildFolder.System)] = [(Self.withoutNative, .swiftbuild), ("", .native), ("exit 1", .native)]
    for (script, expected) in cases {
      try withFakeSwift(script) { build, _ in
        let folder = try BuildFolder(build.folder.root, configuration: .debug, selecting: nil, of: build.toolchain)
        #expect(folder.system == expected)
      }
    }
    try withFakeSwift(Self.withoutNative) { build, _ in
      let error = #expect(throws: CommandError.self) { try build.run([], on: .silent) }
      #expect(error?.message.contains("no native build system") == true)
    }
  }

  @Test("the toolchain behind a proxy supplies the runtime, and the text that identifies the installed version")
  func proxy() throws {
    try withFakeSwift("") { build, checkout in
      #expect(build.toolchain.hasStaticRuntime)
      let originalIdentity = build.toolchain.identity
      try checkout.write("another version", to: "usr/bin/swift")
      #expect(build.toolchain.identity != originalIdentity)
    }
  }

  @Test("a program behind a proxy for `swift` is preferred to one on the PATH")
  func programs() throws {
    try withFakeSwift("") { build, checkout in
      let bundledProgram = try checkout.makeFolder("usr/bin").appending(path: "install")
      try FileManager.default.copyItem(at: build.toolchain.swift, to: bundledProgram)
      try FileManager.default.copyItem(at: build.toolchain.swift, to: checkout.url("bin/install"))
      #expect(try build.toolchain.program("install").standardized == bundledProgram.standardized)
    }
  }

  @Test("SwiftPM's testing helper is found behind a proxy for `swift`")
  func testingHelper() throws {
    try withFakeSwift("") { build, checkout in
      #expect(build.toolchain.findTestingHelper() == nil)
      let helper = try checkout.makeFolder("usr/libexec/swift/pm").appending(path: "swiftpm-testing-helper")
      try FileManager.default.copyItem(at: build.toolchain.swift, to: helper)
      #expect(build.toolchain.findTestingHelper()?.program.standardized == helper.standardized)
    }
  }

  @Test(
    "containers use the pinned version",
    arguments: [
      ".devcontainer/devcontainer.json", ".github/workflows/ci.yml", ".github/workflows/pages.yml",
      "Notes/guides/installing.md",
    ])
  func pinned(file: String) throws {
    let versions = try Checkout.repository.text(of: file).matches(of: /swift:([\d.]+)/).map { String($0.1) }
    #expect(Set(versions) == [Toolchain.pinnedVersion])
  }
}
