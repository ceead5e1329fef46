import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import KnownBugs
@testable import author

/// `lab hunt` plants a known bug in the reference solution, shows a failing test, and asks the user to guess the line.
/// A `Hunt` is such a bug with its location.
@Suite("lab hunt", .deadline)
struct HuntTests {
  private let original = """
    struct Election {
      mutating func start() {
        term = term.next
        vote = id
      }

      func grants() -> Bool {
        vote == nil
      }
    }

    """

  /// A bug that consists of one edit to `original`.
  private func bug(_ find: String, _ replacement: String) -> KnownBugs.Bug {
    KnownBugs.Bug(
      id: "X1", name: "A candidate has no vote", properties: ["Votes"], explanation: "It is not set.", equivalence: nil,
      edits: [KnownBugs.Bug.Edit(file: "Election.swift", find: find, replacement: replacement)])
  }

  @Test("a hunt records the faulty lines and their function")
  func faultyLines() throws {
    let changed = try #require(
      Hunt(bug("    term = term.next\n    vote = id\n", "    term = term.next\n    vote = nil\n"), in: original))
    #expect(changed.lines == 4...4 && changed.function == "start")
    let missing = try #require(
      Hunt(bug("    term = term.next\n    vote = id\n", "    term = term.next\n"), in: original))
    #expect(missing.lines == 4...4 && missing.function == "start")
    #expect(Hunt(bug("not there", ""), in: original) == nil)
  }

  @Test("a guess is evaluated by file, function and line")
  func evaluatesGuess() throws {
    let hunt = try #require(Hunt(bug("    vote == nil\n", "    true\n"), in: original))
    #expect(hunt.lines == 8...8)
    #expect(hunt.judge("Election.swift:8") == .found)
    #expect(hunt.judge(" .hunt/LeaderElection/Election.swift : 9") == .found)
    #expect(hunt.judge("Election:3") == .rightFile)
    #expect(hunt.judge("Election:-1") == nil)
    #expect(hunt.judge("Quorum.swift:8") == .elsewhere)
    #expect(hunt.judge("8") == nil && hunt.judge("Election.swift:x") == nil && hunt.judge("") == nil)
  }

  @Test("the bug is explained after three wrong guesses or one correct guess")
  func limitsGuesses() throws {
    let hunt = try #require(Hunt(bug("    vote == nil\n", "    true\n"), in: original))
    let command = HuntCommand(lesson: Lesson.all[0])
    func guess(_ answers: [String]) throws -> (isFound: Bool, text: String) {
      let output = CapturedOutput()
      var remainingAnswers = answers[...]
      let isFound = try command.readGuesses(for: hunt, on: output.terminal) { remainingAnswers.popFirst() }
      return (isFound, output.standardOutput)
    }
    let successful = try guess(["?", "Quorum.swift:1", "Election.swift:8"])
    #expect(successful.isFound && successful.text.contains("That is the wrong file. Look at Election.swift."))
    #expect(successful.text.contains("Election.swift:8: A candidate has no vote.\nIt is not set."))
    let unsuccessful = try guess(["Election.swift:1", "Election.swift:2", "Election.swift:3", "Election.swift:8"])
    #expect(!unsuccessful.isFound && unsuccessful.text.contains("A candidate has no vote"))
    #expect(try !guess([]).isFound)
  }

  @Test("most known bugs can be hunted", arguments: TestSize.choose(quick: Lesson.all.suffix(2), full: Lesson.all[...]))
  func mostBugsAreHuntable(lesson: Lesson) throws {
    let bugs = try Zoo(lesson: lesson, checkout: .repository).bugs()
    let hunts = try bugs.compactMap { bug in
      let path = "\(lesson.sourceFolder)/\(bug.edits[0].file)"
      return Checkout.repository.exists(path) ? Hunt(bug, in: try Checkout.repository.text(of: path)) : nil
    }
    #expect(hunts.count >= 8 && 2 * hunts.count > bugs.count)
    #expect(hunts.allSatisfy { $0.text.lines.count >= $0.lines.lowerBound })
  }
}
