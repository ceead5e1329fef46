import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

/// A helper is a declaration that a student has added to one lab and uses in a later one. The reference solution lacks
/// it, so the later lab can be graded only together with the student's earlier lab.
@Suite("Helpers in earlier labs", .deadline)
struct HelperUseTests {
  private static let first = Lesson.all[0]
  private static let second = Lesson.all[1]
  private static let firstStarter = """
    public struct Votes {
      private var cast = 0
      public var total = 0
      public func hasQuorum(_ count: Int) -> Bool { hole("1.1", false) }
    }

    """
  private static let secondStarter = "import LeaderElection\nfunc commit(_ votes: Votes) { print([1].count) }\n"

  /// Runs the body in a student repository, with `added` appended to lab 1 and `use` to lab 2.
  private func withLabs<Result>(_ added: String, _ use: String, _ body: (Checkout) throws -> Result) throws -> Result {
    try withCheckout(of: []) { checkout in
      let files = [
        "\(Self.first.labFolder)/A.swift": Self.firstStarter, "\(Self.second.labFolder)/B.swift": Self.secondStarter,
      ]
      let record = HandoutRecord(files: [:], labs: files.mapValues { Data($0.utf8) })
      try checkout.write(record.json(), to: HandoutRecord.file)
      for (path, text) in files { try checkout.write(text + (text == Self.firstStarter ? added : use), to: path) }
      return try body(checkout)
    }
  }

  @Test(
    "a declaration that lab 2 uses, and that the reference solution lacks, is named",
    arguments: [
      (
        "extension Votes { public func hasQuorum(where f: () -> Bool) {} }", "v.hasQuorum(where: f)",
        "Votes.hasQuorum(where:)"
      ),
      ("public extension Votes { var isTied: Bool { true } }", "v.isTied", "Votes.isTied"),
      ("package func median(_ a: [Int]) -> Int { 0 }", "median([1])", "median(_:)"),
      ("public struct Tally { public var n = 0 }", "var t: Tally? = nil; t?.n", "Tally"),
      ("extension Votes { public static let none = 0 }", "Votes.none", "Votes.none"),
      ("public typealias Ballot = Int", "let b: Ballot = 0", "Ballot"),
    ])
  func findsHelper(added: String, use: String, name: String) throws {
    let helpers = try withLabs(added, "func f() { \(use) }") { try HelperUse(by: Self.second, in: $0) }
    #expect(helpers.helpers.map(\.name) == [name] && helpers.notice?.contains("`\(name)`") == true)
  }

  @Test(
    "provided, private and unused declarations are not named",
    arguments: [
      ("// edited", "v.hasQuorum(1); v.total"), ("func median() {}", "median()"),
      ("extension Votes { public func hasQuorum(where f: () -> Bool) {} }", "v.hasQuorum(1)"),
      ("public extension Votes { private func tied() {} }", "v.tied()"),
      ("extension Votes { public var count: Int { 0 } }", "// count"),
      ("public func median() {}", "} func median() { median()"), ("public struct {{{ public func", "f("),
    ])
  func ignoresOtherDeclarations(added: String, use: String) throws {
    #expect(try withLabs(added, "func f() { \(use) }") { try HelperUse(by: Self.second, in: $0).notice } == nil)
  }

  @Test("in open form, a new type is a helper, but a new member of the server is not")
  func openForm() throws {
    try withLabs("", "func f() { server.failure; Tally() }") { checkout in
      try checkout.write("public struct Server {}", to: "\(Self.first.emptyServerFolder)/Server.swift")
      let code = "public struct Server { public var failure = 0 }\npublic struct Tally {}"
      try checkout.write(code, to: "\(Self.first.openFolder)/Server.swift")
      #expect(try HelperUse(by: Self.second, in: checkout).helpers.map(\.name) == ["Tally"])
    }
  }

  @Test("submit warns, and includes the earlier lab's files without submitting that lab for a mark")
  func packsEarlierLabs() throws {
    try withLabs("public func median() {}", "func f() { median() }") { checkout in
      let printed = CapturedOutput()
      _ = try SubmitCommand(lessons: [Self.second]).run(in: Context(checkout: checkout, terminal: printed.terminal))
      #expect(
        printed.standardOutput.contains("`median()`")
          && printed.standardOutput.contains("\(Self.first.labFolder)/A.swift"))
      let archive = String(decoding: try checkout.bytes(of: "submission-2.zip"), as: UTF8.self).filter {
        !$0.isWhitespace
      }
      #expect(archive.contains(#""lessons":[2]"#) && archive.contains(#""ownLabs":[1]"#))
    }
  }

  @Test(
    "a notice mentions the Swift release only if it differs from the course's",
    arguments: [
      ("Swift version \(Toolchain.pinnedVersion) (swift-RELEASE)\nTarget: aarch64-unknown-linux-gnu", nil),
      ("Apple Swift version 7.1 (swiftlang-7.1.0.4 clang-1)\nTarget: arm64-apple-macosx26.0", "You have Swift 7.1,"),
      ("swift: command not found", nil),
    ])
  func mentionsCompiler(output: String, notice: String?) {
    #expect(CompilerVersion(parsing: output)?.mismatchNotice.map { String($0.prefix(19)) } == notice)
  }
}
