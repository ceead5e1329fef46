import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

/// In open form, `lab start` copies the student's latest Raft server into the new lab in place of the starter, which is
/// an empty template, and `--latest` tests or submits it as an earlier lab's. Neither applies to lab 3, whose code
/// wraps the server.
@Suite("One server for all labs", .deadline)
struct GrowingServerTests {
  private func lesson(_ number: Int) -> Lesson { Lesson.all[number - 1] }

  /// The path of a file in a lab's open form.
  private func path(_ number: Int, _ file: String) -> String { "\(lesson(number).openFolder)/\(file).swift" }

  /// Runs the body in a checkout with the real starters, where the student has started a lab and added a helper file.
  private func withServer(in number: Int = 1, helper: String = "struct Tally {}", _ body: (Checkout) throws -> Void)
    throws
  {
    let files = Lesson.all.flatMap { lesson in
      [lesson.sourceFolder, lesson.labFolder].flatMap { folder in
        (lesson.sharedFiles + ["A.swift"]).map { "\(folder)/\($0)" }
      }
    }
    try withCheckout(of: files) { checkout in
      for (path, text) in try Checkout.repository.sources(in: Layout.folder(of: "EmptyServers")) {
        try checkout.write(text, to: path)
      }
      try start(number, in: checkout)
      try checkout.write(helper, to: path(number, "Parts/Helper"))
      try body(checkout)
    }
  }

  private func context(_ checkout: Checkout) -> Context {
    Context(checkout: checkout, terminal: CapturedOutput().terminal)
  }

  private func start(_ number: Int, in checkout: Checkout) throws {
    #expect(try StartCommand(lesson: lesson(number), form: .open).run(in: context(checkout)))
  }

  private func code(of number: Int, in checkout: Checkout) throws -> [String: String] {
    Dictionary(uniqueKeysWithValues: try checkout.sources(in: lesson(number).openFolder))
  }

  @Test("each lab gets the renamed server, its helpers, and each member and comment of its own starter once")
  func carriesServerOver() throws {
    try withServer(helper: #"extension ElectingServer { var name: String { "\(ElectingServer.self)" } }"#) { checkout in
      for number in [2, 4, 5, 7] {
        try start(number, in: checkout)
        let starter = try ServerStarter(of: lesson(number), in: checkout)
        let files = try code(of: number, in: checkout)
        let outline = TypeOutline(of: starter.typeName, in: files)
        let text = files.values.joined()
        #expect(files.count == 3 && outline.lists(starter.protocolName) && !text.contains("ElectingServer"))
        #expect(outline.members("name").count == 1)
        // A requirement is a member that the starter declares, with its comment.
        for item in starter.requirements.dropFirst() {
          #expect(outline.members(item.member.signature).count == 1 && text.contains(item.comment))
        }
        #expect(text.ranges(of: "// Optional refinements.").count == 1 && text.contains(starter.refinements[0]))
      }
    }
  }

  @Test(
    "a member that the student already has is reused if it has the required type",
    arguments: [
      ("private let configuration: Configuration", "public let configuration: Configuration"),
      ("private(set) var configuration = Configuration.none", "public private(set) var configuration ="),
      (
        "let a: [Int: Log], configuration: Configuration, b: Log",
        "]\n  public let configuration: Configuration\n  let b"
      ),
      ("var configuration: Configuration?", "extension Reconfigurable where Self == ReconfigurableServer"),
      ("struct Peer { let configuration: Configuration }", "public var configuration: Configuration { .none }"),
      ("static let configuration = Configuration.none", "public var configuration: Configuration { .none }"),
      (
        "mutating func change(_ c: MembershipChange) -> (ChangeAnswer, [Effect]) {}", "public mutating func change(_ c:"
      ),
      ("func change(_ role: Role) {}", "public mutating func change(_ change: MembershipChange)"),
    ])
  func existingMembers(declaration: String, expected: String) throws {
    try withServer(in: 4, helper: "struct Raft {\n  \(declaration)\n}") { checkout in
      try checkout.write("public typealias CompactingServer = Raft", to: path(4, "CompactingServer"))
      try start(5, in: checkout)
      #expect(try code(of: 5, in: checkout).values.joined().contains(expected))
    }
  }

  @Test("work is never replaced, even a comment, and a reset gives the empty starter")
  func keepsWork() throws {
    try withServer { checkout in
      try start(2, in: checkout)
      #expect(try ResetCommand(lesson: lesson(2)).run(in: context(checkout)))
      #expect(try StartCommand(lesson: lesson(2)).run(in: context(checkout)))
      #expect(try code(of: 2, in: checkout) == checkout.emptyServer(of: lesson(2)))
      let file = path(2, "ReplicatingServer")
      let edited = try checkout.text(of: file) + "// my plan\n"
      try checkout.write(edited, to: file)
      try start(2, in: checkout)
      #expect(try code(of: 2, in: checkout) == [file: edited])
      #expect(try checkout.latestServerLab == lesson(1))
    }
  }

  @Test("lab 3, and a server whose new name is taken, get the empty starter", arguments: [2, 3])
  func emptyStarter(number: Int) throws {
    try withServer(helper: "struct ReplicatingServer {}") { checkout in
      try start(number, in: checkout)
      #expect(try code(of: number, in: checkout) == checkout.emptyServer(of: lesson(number)))
    }
  }

  @Test("the latest server replaces an earlier lab's code in a submission, but not in the checkout")
  func submitsLatestServer() throws {
    try withServer(in: 7) { checkout in
      #expect(try SubmitCommand(parsing: ["3", "4", "--latest"]).run(in: context(checkout)))
      let archive = String(decoding: try checkout.bytes(of: "submission-3-4.zip"), as: UTF8.self)
      for text in ["struct CompactingServer:", path(4, "Parts/Helper"), "Durable+Compaction", "3-Persistence/A.swift"] {
        #expect(archive.contains(text))
      }
      #expect(!archive.contains("4-Snapshots/A.swift") && checkout.form(of: lesson(4)) == .guided)
    }
  }

  @Test("a lab that gets the latest server still needs its own answers")
  func unanswered() throws {
    try withServer(in: 7) { checkout in
      try checkout.write("Answer in a few sentences each:\n  1. Why?\n", to: lesson(4).handout)
      let printed = CapturedOutput()
      let command = try SubmitCommand(parsing: ["4", "--latest"])
      #expect(try command.run(in: Context(checkout: checkout, terminal: printed.terminal)))
      #expect(printed.standardOutput.contains("lesson 4: found no answer to question 1"))
    }
  }

  @Test("the copy for --latest follows the student's edits, and points to their files")
  func stagesLatestServer() throws {
    try withServer(in: 5) { checkout in
      try checkout.stageLatestServer(for: lesson(2))
      try FileManager.default.moveItem(at: checkout.url(path(5, "Parts/Helper")), to: checkout.url(path(5, "Log")))
      try checkout.stageLatestServer(for: lesson(2))
      let folder = lesson(2).latestFolder
      #expect(checkout.swiftFiles(in: folder) == ["Open/Log.swift", "Open/ReplicatingServer.swift"])
      #expect(try checkout.text(of: "\(folder)/Open/Log.swift").contains(path(5, "Log")))
    }
  }

  @Test("--latest is refused for lab 3 and for a later lab", arguments: [3, 7])
  func rejectsLatestOption(number: Int) throws {
    try withServer(in: 5) { checkout in
      let error = try #require(throws: CommandError.self) {
        try context(checkout).require(lesson(number), from: .latest)
      }
      #expect(error.message.contains("applies to lessons 1, 2, 4 and 5"))
    }
  }
}
