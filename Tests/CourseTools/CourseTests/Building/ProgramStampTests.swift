import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

@Suite("Starting a tool without SwiftPM", .deadline)
struct ProgramStampTests {
  private static let source = "Sources/tool/main.swift"

  /// Runs the body in a checkout whose program `tool` has just been built.
  private func withBuiltTool(_ body: (PackageBuild, Checkout) throws -> Void) throws {
    try withFakeSwift("mkdir -p .build/debug && echo program >.build/debug/tool") { build, checkout in
      try checkout.write("one", to: Self.source)
      try checkout.write("manifest", to: "Package.swift")
      let stamp = ProgramStamp(of: "tool", in: build)
      #expect(!stamp.isCurrent)
      try #require(try build.run([], on: .silent) == nil)
      try stamp.record()
      try body(build, checkout)
    }
  }

  @Test("a program stays current while a student works")
  func unrelatedChange() throws {
    try withBuiltTool { build, checkout in
      try checkout.write("mine", to: "Labs/1-LeaderElection/Election.swift")
      #expect(ProgramStamp(of: "tool", in: build).isCurrent)
      #expect(!ProgramStamp(of: "other", in: build).isCurrent)
    }
  }

  @Test(
    "a program is built again after a file is written or deleted",
    arguments: [source, "Package.swift", ".build/debug/tool"], [false, true])
  func changedFile(path: String, isDeleted: Bool) throws {
    try withBuiltTool { build, checkout in
      try isDeleted ? FileManager.default.removeItem(at: checkout.url(path)) : checkout.write("other", to: path)
      #expect(!ProgramStamp(of: "tool", in: build).isCurrent)
    }
  }

  @Test("an older file of the same size counts as a change")
  func restoredFile() throws {
    try withBuiltTool { build, checkout in
      try checkout.write("two", to: Self.source)
      try FileManager.default.setAttributes(
        [.modificationDate: Date(timeIntervalSinceNow: -3600)], ofItemAtPath: checkout.url(Self.source).path)
      #expect(!ProgramStamp(of: "tool", in: build).isCurrent)
    }
  }

  @Test("a program is built again for other lessons")
  func otherLessons() throws {
    try withBuiltTool { build, checkout in
      var other = try PackageBuild(of: checkout.root, in: build.folder, environment: ["RAFTLABS_PLAYED": "1"])
      other.toolchain = build.toolchain
      #expect(!ProgramStamp(of: "tool", in: other).isCurrent)
    }
  }
}
