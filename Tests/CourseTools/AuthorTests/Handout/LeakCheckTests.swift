import Console
import TestTraits
import Testing

@testable import Course
@testable import author

/// `LeakCheck` searches the files of a student repository (`Handout.File`) for lines of a solution. A match counts only
/// if it is long enough, since short lines also occur by chance.
@Suite("Detecting leaked solutions", .deadline)
struct LeakCheckTests {
  private let solution = """
    func vote() {
      // hole 1.1: return false
      // A vote is given once.
      let isFree = vote == nil
      vote = candidate
      // It is kept.
      let hasMoreThanHalfOfAllTheVotesThatThereAre = 2 * votes > members
      return []
      // end of hole 1.1
    }
    """

  private func leaks(in text: String, given starterCode: String = "") -> [LeakCheck.Leak] {
    LeakCheck(of: [solution], given: [Handout.File(path: "Lab.swift", text: starterCode)])
      .leaks(in: Handout.File(path: "Note.md", text: text))
  }

  @Test("a long line is reported with its location")
  func findsLine() {
    let found = leaks(in: "One\n\n    let hasMoreThanHalfOfAllTheVotesThatThereAre  =  2 * votes > members\n")
    #expect(
      found.map(\.message) == [
        """
        Note.md:3: reveals the solution to hole 1.1: \
        let hasMoreThanHalfOfAllTheVotesThatThereAre = 2 * votes > members
        """
      ])
  }

  @Test(
    "consecutive lines that are long enough together are found in any markup",
    arguments: [
      "let isFree = vote == nil\nvote = candidate",
      "\tlet isFree = vote == nil\n\n\n  vote  = candidate  ",
      "let isFree = vote == nil\n// Any candidate.\nvote = candidate",
      "// let isFree = vote == nil\n// vote = candidate",
      "- `let isFree = vote == nil`\n- `vote = candidate`",
      "> let isFree = vote == nil\n> vote = candidate",
    ])
  func findsLines(text: String) { #expect(leaks(in: text).map(\.hole) == ["1.1"]) }

  @Test("a solution that is copied in full is reported once")
  func findsWholeSolution() { #expect(leaks(in: solution).count == 1) }

  @Test(
    "short lines are not leaks",
    arguments: [
      "let isFree = vote == nil", "vote = candidate\nlet isFree = vote == nil", "return []", "// A vote is given once.",
      "`let isFree = vote == nil` is one line, `return []` another.", "",
    ])
  func ignoresShortLines(text: String) { #expect(leaks(in: text).isEmpty) }

  @Test("lines from the starter files are not leaks")
  func ignoresStarterLines() {
    let line = "let hasMoreThanHalfOfAllTheVotesThatThereAre = 2 * votes > members"
    #expect(leaks(in: line, given: "func other() {\n  \(line)\n}").isEmpty)
    let lines = "let isFree = vote == nil\nvote = candidate"
    #expect(leaks(in: lines, given: "    vote = candidate").isEmpty)
    #expect(leaks(in: "\(lines)\n\(line)", given: "    vote = candidate").count == 1)
  }
}
