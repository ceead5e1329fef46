import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Starting a lesson", .deadline)
struct StartTests {
  private let lesson = Lesson.all[0]
  private let solution = "func a() {\n  // hole 1.1\n  work()\n  // end of hole 1.1\n}\n"
  private let starterCode = "func a() {\n  hole(\"1.1\")\n}\n"

  private func states(in checkout: Checkout) throws -> [String: LessonFiles.State] {
    let files = try LessonFiles(of: lesson, in: checkout).files
    return Dictionary(uniqueKeysWithValues: files.map { ($0.path, $0.state) })
  }

  /// Runs git in a checkout.
  private func git(_ arguments: String..., in checkout: Checkout) throws {
    let options = ["-C", checkout.root.path, "-c", "user.name=A", "-c", "user.email=a@example.org"]
    let log = try checkout.makeFolder(".build").appending(path: "log.txt")
    let child = ChildProcess(
      program: try #require(Toolchain.onPath("git")), arguments: options + arguments, output: .file(log))
    try #require(try child.run() == .exited(0))
  }

  /// Runs the body in a repository where a lesson was handed out, worked on, and committed, without a solution.
  private func withRepository(_ body: (Checkout) throws -> Void) throws {
    try withCheckout(of: []) { checkout in
      try git("init", "-q", in: checkout)
      try checkout.write(starterCode, to: "Labs/1-LeaderElection/A.swift")
      try checkout.write("read", to: "Labs/1-LeaderElection/README.md")
      try git("add", "Labs", in: checkout)
      try git("commit", "-qm", "handed out", in: checkout)
      try checkout.write("solved", to: "Labs/1-LeaderElection/A.swift")
      try checkout.write("mine", to: "Labs/1-LeaderElection/Mine.swift")
      try git("add", "Labs", in: checkout)
      try git("commit", "-qm", "solved", in: checkout)
      try body(checkout)
    }
  }

  @Test("an untouched hole from an earlier version is not mistaken for a leftover call", .requires("git"))
  func earlierStarter() throws {
    try withCheckout(of: []) { checkout in
      let path = "Labs/1-LeaderElection/A.swift"
      try git("init", "-q", in: checkout)
      try checkout.write(starterCode, to: path)
      try checkout.write("{}", to: HandoutRecord.file)
      try git("add", ".", in: checkout)
      try git("commit", "-qm", "handed out", in: checkout)
      let current = [path: "func a() {\n  given()\n  hole(\"1.1\")\n}\n"]
      #expect(try checkout.openHoles(of: lesson, originals: current).map(\.isLeftOver) == [false])

      try checkout.write("func a() {\n  mine()\n  hole(\"1.1\")\n}\n", to: path)
      try git("commit", "-qam", "began the hole", in: checkout)
      #expect(try checkout.openHoles(of: lesson, originals: current).map(\.isLeftOver) == [true])
    }
  }

  @Test("a placeholder does not count as the student's work")
  func placeholderIsNotWork() throws {
    try withCheckout(of: []) { checkout in
      // A server that reveals earlier answers is stored encoded, and a placeholder stands in until the lab starts.
      let server = "\(lesson.labFolder)/AServer.swift"
      let encodedServer = lesson.encodedFile(server, "the server")
      try checkout.write(encodedServer.text, to: encodedServer.path)
      try checkout.write("empty", to: "\(lesson.emptyServerFolder)/AServer.swift")
      let placeholder = try #require(checkout.placeholder(server, of: lesson))
      for (text, state) in [
        (placeholder, LessonFiles.State.untouched), ("the server", .untouched), ("my work", .yours),
      ] {
        // The state `.yours` means that a file has the student's work.
        try checkout.write(text, to: server)
        #expect(try states(in: checkout)[server] == state, "\(text)")
      }
    }
  }

  @Test("missing files are generated from the solution, and existing files are unchanged")
  func generatesMissingFiles() throws {
    try withCheckout(of: []) { checkout in
      try checkout.write("the course's", to: "Sources/1-LeaderElection/A.swift")
      try checkout.write("for all", to: "Sources/1-LeaderElection/B.swift")
      try checkout.write(solution, to: "Sources/1-LeaderElection/C.swift")
      try checkout.write("my work", to: "Labs/1-LeaderElection/A.swift")
      try checkout.write("for all", to: "Labs/1-LeaderElection/B.swift")
      try checkout.write("my own", to: "Labs/1-LeaderElection/Mine.swift")
      let files = try LessonFiles(of: lesson, in: checkout)
      #expect(
        files.files.map { "\($0.path.dropFirst(lesson.labFolder.count + 1)) \($0.state)" }
          == ["A.swift yours", "B.swift untouched", "C.swift missing", "Mine.swift yours"])
      #expect(files.hasWork)
      for _ in 1...2 {
        try LessonFiles(of: lesson, in: checkout).restoreMissing(to: checkout)
        #expect(try checkout.text(of: "Labs/1-LeaderElection/A.swift") == "my work")
        #expect(try checkout.text(of: "Labs/1-LeaderElection/C.swift") == starterCode)
        #expect(try checkout.text(of: "Labs/1-LeaderElection/Mine.swift") == "my own")
      }
    }
  }

  @Test(
    "starting creates the answers file, and never replaces the student's", .requires("git"),
    arguments: ["answers.md", "Answers.md"])
  func answersFile(name: String) throws {
    try withRepository { checkout in
      let context = Context(checkout: checkout, terminal: CapturedOutput().terminal)
      try checkout.write("Answer in a few sentences each:\n  1. Why?\n", to: lesson.handout)
      try checkout.write("Votes/late 100\n", to: "\(lesson.testFolder)/points.txt")
      #expect(try StartCommand(lesson: lesson).run(in: context))
      #expect(try checkout.text(of: lesson.answers).hasSuffix("## Question 1\n\n> Why?\n"))

      try FileManager.default.removeItem(at: checkout.url(lesson.answers))
      try checkout.write("Because.", to: "\(lesson.labFolder)/\(name)")
      #expect(try StartCommand(lesson: lesson).run(in: context))
      let answers = checkout.files(below: lesson.labFolder).filter { $0.lowercased().hasSuffix("answers.md") }
      #expect(try answers.map(checkout.text) == ["Because."])
    }
  }

  @Test("a reset restores the original files and backs up the student's versions", .requires("git"))
  func resets() throws {
    try withRepository { checkout in
      let printed = CapturedOutput()
      let context = Context(checkout: checkout, terminal: printed.terminal)
      #expect(try ResetCommand(lesson: lesson, names: ["A.swift"]).run(in: context))
      #expect(try checkout.text(of: "Labs/1-LeaderElection/A.swift") == starterCode)
      #expect(try checkout.text(of: ".replaced/1-LeaderElection/1/A.swift") == "solved")
      #expect(try checkout.text(of: "Labs/1-LeaderElection/Mine.swift") == "mine")

      try checkout.write("again", to: "Labs/1-LeaderElection/A.swift")
      #expect(try ResetCommand(lesson: lesson).run(in: context))
      #expect(!checkout.exists("Labs/1-LeaderElection/Mine.swift"))
      #expect(try checkout.text(of: ".replaced/1-LeaderElection/2/Mine.swift") == "mine")
      #expect(try checkout.text(of: ".replaced/1-LeaderElection/2/A.swift") == "again")
      #expect(printed.standardOutput.contains("Your previous files were saved in .replaced/1-LeaderElection/2."))

      #expect(try ResetCommand(lesson: lesson).run(in: context))
      #expect(printed.standardOutput.contains("Nothing to reset"))

      let error = try #require(throws: CommandError.self) {
        try ResetCommand(lesson: lesson, names: ["B.swift"]).run(in: context)
      }
      #expect(error.message.contains("lesson 1 has no file \"B.swift\"; its files are A.swift"))
    }
  }

  @Test("a reset fails if the original files are unknown")
  func refusesReset() throws {
    try withCheckout(of: []) { checkout in
      try checkout.write("mine", to: "Labs/1-LeaderElection/A.swift")
      let context = Context(checkout: checkout, terminal: CapturedOutput().terminal)
      let error = try #require(throws: CommandError.self) { try ResetCommand(lesson: lesson).run(in: context) }
      #expect(error.kind == .environment)
      #expect(try checkout.text(of: "Labs/1-LeaderElection/A.swift") == "mine")
    }
  }

  @Test("no lab is generated from a solution with invalid markers")
  func invalidMarkers() throws {
    try withCheckout(of: []) { checkout in
      try checkout.write("// hole 1.1\nx\n", to: "Sources/1-LeaderElection/A.swift")
      let error = try #require(throws: CommandError.self) { try LessonFiles(of: lesson, in: checkout) }
      #expect(error.message.contains("Sources/1-LeaderElection/A.swift, line 1"))
    }
  }

  @Test("without a solution, files are restored from git", .requires("git"))
  func restoresFromGit() throws {
    try withRepository { checkout in
      #expect(
        try states(in: checkout) == [
          "Labs/1-LeaderElection/A.swift": .yours, "Labs/1-LeaderElection/Mine.swift": .yours,
          "Labs/1-LeaderElection/README.md": .untouched,
        ])
      try FileManager.default.removeItem(at: checkout.url("Labs"))
      try LessonFiles(of: lesson, in: checkout).restoreMissing(to: checkout)
      #expect(try checkout.text(of: "Labs/1-LeaderElection/A.swift") == starterCode)
      #expect(try checkout.text(of: "Labs/1-LeaderElection/README.md") == "read")
      // Files that the student created are not restored.
      #expect(!checkout.exists("Labs/1-LeaderElection/Mine.swift"))
    }
  }

  @Test("files with an unknown original are not created")
  func unknownOriginals() throws {
    try withCheckout(of: ["Labs/1-LeaderElection/README.md"]) { checkout in
      let files = try LessonFiles(of: lesson, in: checkout)
      #expect(!files.hasCode)
    }
  }

  @Test("start prints the reading list, the open holes and the next step")
  func printsSummary() throws {
    let holes = [("1.1", "B"), ("1.2", "A"), ("1.3", "A")].map {
      OpenHole(number: $0, file: "Labs/1-LeaderElection/\($1).swift", line: 3)
    }
    let files = [
      LessonFiles.File(path: "Labs/1-LeaderElection/A.swift", state: .yours, text: ""),
      LessonFiles.File(path: "Labs/1-LeaderElection/B.swift", state: .missing, text: ""),
    ]
    let summary = StartSummary(lesson: lesson, files: files, open: holes, hasHandout: true, next: "read")
    let text = summary.text(on: Terminal())
    for line in [
      "  yours      Labs/1-LeaderElection/A.swift", "  created    Labs/1-LeaderElection/B.swift",
      "  - Labs/1-LeaderElection/README.md", "3 holes are open: 1 in B.swift, 2 in A.swift. For a hint, run",
      "`swift run lab hint 1.1`.",
      "Next: read",
    ] {
      #expect(text.lines.contains(line[...]), "\(text)")
    }
  }

  @Test("start and the handout list the same sections of the paper", arguments: Lesson.all)
  func agreesWithHandout(lesson: Lesson) throws {
    let handout = try Checkout.repository.text(of: lesson.handout)
    for section in lesson.reading.matches(of: /§\d+(\.\d+)*|Figures? \d+/) {
      #expect(handout.contains(section.0), "\(lesson.handout) does not mention \(section.0)")
    }
  }
}
