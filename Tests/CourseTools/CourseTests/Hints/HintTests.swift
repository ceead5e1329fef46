import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Hints", .deadline)
struct HintTests {
  private static let hintFile = """
    # Hints for lesson 1: leader election

    ## 1.1 What a majority is

    1. A question, one to three sentences,
       that goes on.
    2. A pointer.
    3. Nearly the answer:

           let x = 1

           let y = 2

       And so on.

    ## 1.2 A newer term

    1. a
    2. b
    3. c
    """

  @Test("a hint file is parsed")
  func parses() throws {
    let hintFile = HintFile(Self.hintFile)
    #expect(hintFile.errors == [])
    #expect(hintFile.holes.map(\.hole) == ["1.1", "1.2"])
    let hints = try #require(hintFile.hints(for: "1.1"))
    #expect(hints.topic == "What a majority is")
    // A hole's `steps` are its three hints, in order.
    #expect(hints.steps[0] == "A question, one to three sentences,\nthat goes on.")
    #expect(hints.steps[2] == "Nearly the answer:\n\n    let x = 1\n\n    let y = 2\n\nAnd so on.")
  }

  @Test("prose is wrapped, and code is not")
  func wrapsProse() throws {
    let hints = try #require(HintFile(Self.hintFile).hints(for: "1.1"))
    #expect(hints.text(through: 1) == "  1. A question, one to three sentences, that goes on.")
    #expect(hints.text(through: 2).hasSuffix("\n\n  2. A pointer."))
    #expect(
      hints.text(through: 3).hasSuffix(
        "  3. Nearly the answer:\n\n         let x = 1\n\n         let y = 2\n\n     And so on."))
  }

  @Test(
    "format errors are reported",
    arguments: [
      ("# Hints\nwords\n", "line 2: \"words\" is not part of a hint"),
      ("1. a\n", "line 1: \"1. a\" is not part of a hint"),
      ("## 1.1 A\n1. a\n3. b\n2. c\n", "line 3: hint 3 is out of order"),
      ("## 1.1 A\n1. a\n2. b\n", "hole 1.1 has 2 hints, but needs 3"),
      ("## 1.1\n", "line 1: \"## 1.1\" is not part of a hint"),
      ("## 1.1 A\n   a\n", "line 2: \"   a\" is not part of a hint"),
    ])
  func reportsFormatErrors(text: String, expectedError: String) {
    #expect(HintFile(text).errors.contains(expectedError))
  }

  @Test("each request reveals one more hint, up to the last")
  func revealModes() {
    #expect((0...4).map { HintCommand.RevealMode.oneMore.shown(after: $0) } == [1, 2, 3, 3, 3])
    #expect((0...4).map { HintCommand.RevealMode.again.shown(after: $0) } == [0, 1, 2, 3, 3])
    #expect((0...4).map { HintCommand.RevealMode.all.shown(after: $0) } == [3, 3, 3, 3, 3])
  }

  @Test("the last hint refers to the lecture note, and to the solution if it is available")
  func endsWithNote() throws {
    let hints = try #require(HintFile(Self.hintFile).hints(for: "1.2"))
    let openHole = OpenHole(number: "1.2", file: "A.swift", line: 3)
    func text(shown: Int, hasSolution: Bool, openHole: OpenHole? = openHole, hasMissingFiles: Bool = false) -> String {
      HintReport(
        hints: hints, shown: shown, lesson: Lesson.all[0], openHole: openHole, hasSolution: hasSolution,
        hasMissingFiles: hasMissingFiles
      ).text(on: Terminal())
    }
    #expect(
      text(shown: 2, hasSolution: true).hasSuffix("Hint 2 of 3. For the next hint, run `swift run lab hint 1.2`."))
    let lastHint = text(shown: 3, hasSolution: true)
    #expect(lastHint.contains("That was the last hint."))
    #expect(lastHint.contains("Notes/1-leader-election.md"))
    #expect(lastHint.contains("`swift run lab diff 1 --spoil`"))
    #expect(!text(shown: 3, hasSolution: false).contains("diff"))
    #expect(text(shown: 3, hasSolution: true, openHole: nil).hasSuffix("That was the last hint."))
    #expect(text(shown: 1, hasSolution: true, openHole: nil).contains("You have already filled this hole."))
    #expect(text(shown: 1, hasSolution: true, openHole: nil, hasMissingFiles: true).contains("`swift run lab start 1`"))
  }

  @Test("a student whose files still have a retired hole is told where its hints are")
  func retiredHole() throws {
    let context = Context(checkout: .repository, terminal: Terminal())
    let command = HintCommand(target: try HintCommand.HintTarget(naming: "7.11"))
    let error = try #require(throws: CommandError.self) { try command.run(in: context) }
    #expect(error.message.contains("doc comment") && error.message.contains("Notes/Hints/7-availability.md"))
  }

  @Test("a missing hint file is reported by name")
  func reportsMissingFile() throws {
    try withCheckout(of: []) { checkout in
      let error = try #require(throws: CommandError.self) { try checkout.hints(of: Lesson.all[0]) }
      #expect(error.message.hasPrefix("Notes/Hints/1-leader-election.md is missing"))
      #expect(error.kind == .environment)
    }
  }

  @Test("every hole has hints", arguments: Lesson.all)
  func coversHoles(lesson: Lesson) throws {
    let checkout = Checkout.repository
    let holes = try checkout.swiftFiles(in: lesson.sourceFolder).flatMap {
      HoleMarkers(in: try checkout.text(of: "\(lesson.sourceFolder)/\($0)")).holes.map(\.hole)
    }
    let hintFile = HintFile(try checkout.text(of: lesson.hints))
    #expect(hintFile.errors == [])
    #expect(hintFile.holes.map(\.hole).sorted() == holes.sorted())
    #expect(try checkout.text(of: lesson.hints).lines.allSatisfy { $0.count <= 120 })
  }
}
