import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

@Suite("The cause of a failed build", .deadline)
struct BuildFailureTests {
  private static let file = "Labs/2-LogReplication/Log.swift"
  private static let movedCacheError =
    "<unknown>:0: error: precompiled file 'A.pcm' was compiled with module cache path '/old'"

  /// Builds a student's lab 2 with a compiler that prints this text in Latin-1 and fails. Throws unless the failure is
  /// attributed to the student's code.
  private func build(printing text: String) throws {
    try withFakeSwift("cat message; exit 1") { build, checkout in
      try #require(text.data(using: .isoLatin1)).write(to: checkout.url("message"))
      let output = try build.run([], on: .silent)
      // `requireEvidence` throws unless an error points to lesson 2's code, or to its callers.
      try #require(output).requireEvidence(against: [Lesson.all[1]], in: .repository)
    }
  }

  @Test(
    "errors in the student's files, in their callers and in their symbols are the student's",
    arguments: [
      "\(file):1:1: error: invalid UTF-8 found in source file\n1 | // café",
      "\(file):1:1: error: Disk quota exceeded\n1 | #error(text)\n  | `- error: Disk quota exceeded",
      "warning: cannot use the cache: Permission denied\n\(file):1:8: error: no such module 'Raft'",
      "Tests/2-LogReplication/Parts/Logs.swift:1:1: error: missing argument label 'at:' in call",
      "Sources/4-Snapshots/A.swift:1:1: error: missing argument label 'at:' in call",
      "Sources/Runtime/Cluster/Node/Node.swift:1:1: error: missing argument label 'at:' in call",
      "ld.lld: error: undefined symbol: $s14LogReplication0A0V4lastSivg",
      "ld.lld: error: undefined symbol: helper\n>>> .build/LogReplication.build/Log.swift.o:(f)",
      "Undefined symbols for architecture arm64:\n  \"LogReplication.Log.last.getter\", referenced from:",
      "\(file):1: error: undefined reference to 'helper'",
      "error: couldn't build .build/LogReplication.build/Log.swift.o because of multiple producers: Compiling",
      "error: 'raft': target at 'Labs/2-LogReplication' contains mixed language source files",
      "\u{1B}[1m\(file):1:1: \u{1B}[1;31merror: \u{1B}[1;39mexpected expression\u{1B}[0;0m",
      "ld.lld: \u{1B}[0;31merror: \u{1B}[0mundefined symbol: $s14LogReplication0A0V4lastSivg",
      "error: compile command failed due to signal 6\n3.\tWhile type-checking 'append' (at \(file):3:5)",
    ])
  func studentErrors(text: String) {
    #expect(throws: Never.self) { try build(printing: text) }
  }

  @Test(
    "any other failure is an environment error that names its cause",
    arguments: [
      ("error: compile command failed due to signal 9 (use -v to see invocation)", "lack of memory"),
      ("<unknown>:0: error: error closing 'Log.o' for output: Disk quota exceeded", "the disk quota"),
      ("\(file):1:8: error: unable to open output file 'A.pcm': 'No space left on device'", "the disk is full"),
      ("<unknown>:0: error: error opening input file '\(file)' (Permission denied)", "not accessible"),
      ("\(file):1:8: error: missing required module 'SwiftShims'", "SwiftShims"),
      ("\(file):1:1: warning: unused\n\nld.lld: error: unable to find library -lstdc++", "-lstdc++"),
      ("[1/2] Compiling LogReplication Log.swift\nld.lld: error: undefined symbol: swift_retain", "swift_retain"),
      ("error: compile command failed due to signal 4\n0.\tProgram arguments: \(file)", "signal 4"),
      ("error: SwiftCompile normal \(file) failed with a nonzero exit code", "no error points"),
      ("Package.swift:4:1: error: expected expression", "failed in Package.swift"),
      ("/usr/include/a.h:1:1: error: 'b.h' file not found", "failed in /usr/include/a.h"),
      ("Sources/Simulation/Simulator/World.swift:1:1: error: ambiguous", "failed in Sources/Simulation"),
      ("Sources/1-LeaderElection/Quorum.swift:1:1: error: ambiguous", "failed in Sources/1-"),
      ("Tests/LabSuite/Lab.swift:1:1: error: ambiguous", "failed in Tests/LabSuite"),
      ("\u{1B}[1m<unknown>:0: \u{1B}[1;31merror: \u{1B}[0mclosing 'Log.o': Disk quota exceeded", "the disk quota"),
      (movedCacheError, "module cache path"), ("something new", "something new"), ("", "printed nothing"),
    ])
  func environmentErrors(text: String, cause: String) throws {
    let error = try #require(throws: CommandError.self) { try build(printing: text) }
    #expect(error.kind == .environment)
    #expect(error.message.contains(cause))
  }

  @Test(
    "only stale build products are discarded, and the build then succeeds",
    arguments: [
      (movedCacheError, true), ("error: accessing build database \"build.db\": file is not a database", true),
      ("ld.lld: error: undefined symbol: $s14LogReplication0A0V4lastSivg", true),
      ("\(file):1:8: error: module compiled with Swift 6.2 cannot be imported by the Swift 6.3 compiler", true),
      ("\(file):1:1: error: expected expression", false), ("error: closing 'Log.o': Disk quota exceeded", false),
    ])
  func staleProducts(text: String, isStale: Bool) throws {
    try withFakeSwift("[ ! -e .build/debug/A.o ] || { cat message; exit 1; }") { build, checkout in
      let keptFiles = [".build/lab/book/index.html", ".build/.lab-lock"]
      for path in keptFiles + [".build/debug/A.o", "message"] { try checkout.write(text, to: path) }
      // A build returns the compiler's output only if it fails.
      let isBuilt = (try? build.run([], on: .silent) == nil) ?? false
      #expect(isBuilt == isStale)
      #expect(checkout.exists(".build/debug/A.o") != isStale)
      #expect(keptFiles.map(checkout.exists) == [true, true])
    }
  }

  @Test("a copied build folder runs and discards its own products")
  func copiedFolder() throws {
    try withFakeSwift("mkdir -p .build/debug/A.build; touch .build/debug/A.build/A.o") { build, checkout in
      _ = try build.run([], on: .silent)
      try FileManager.default.copyContents(at: build.folder.root, to: checkout.url("copy"))
      let copy = BuildFolder(checkout.url("copy"))

      #expect(copy.program("raft").path.hasSuffix("/copy/debug/raft"))
      copy.discard("A")
      #expect([".build", "copy"].map { checkout.exists("\($0)/debug/A.build/A.o") } == [true, false])
    }
  }
}
