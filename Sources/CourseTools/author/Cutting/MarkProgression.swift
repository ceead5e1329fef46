import Console
import Course

/// A lab's marks as its holes are filled in order. They must reward each correct step, and no crash.
struct MarkProgression {
  let holes: [String]
  /// The mark of the untouched lab, followed by the mark after each hole.
  let marks: [Int]
  /// For each hole, the mark if the earlier ones are filled and this one traps.
  let marksWithTrap: [Int]
  /// The tests that crash or report a broken rule although the filled holes are correct.
  var falsePositives: Set<String> = []

  /// Filling the first k of n holes must earn at least k/n of this mark.
  private static let partialCredit = 50

  var problems: [String] {
    var problems =
      marks[0] == 0 ? [] : ["the untouched lab earns \(marks[0]); label the tests that it passes as `baseline`"]
    for (count, hole) in zip(1..., holes) {
      let minimum = (Self.partialCredit * count + holes.count - 1) / holes.count
      if marksWithTrap[count - 1] > marks[count - 1] {
        problems.append(
          "a trap in hole \(hole) raises the mark from \(marks[count - 1]) to \(marksWithTrap[count - 1])")
      }
      if marks[count] < marks[count - 1] {
        problems.append("filling hole \(hole) lowers the mark from \(marks[count - 1]) to \(marks[count])")
      } else if marks[count] < minimum {
        problems.append("the holes up to \(hole) earn \(marks[count]), but should earn at least \(minimum)")
      }
    }
    return problems + falsePositives.sorted().map { "\($0) reports a crash or a broken rule in correct code" }
  }

  var text: String {
    let list = marks.map(String.init).joined(separator: " ")
    return (["Marks with 0 to \(counted(holes.count, "hole")) filled: \(list)"] + problems).joined(
      separator: "\n      ")
  }
}

extension MarkProgression {
  /// Marks the results of the untouched lab, and those after each hole.
  init(holes: [String], results: [[TestResult]], mark: ([TestResult]) -> Int) {
    let failures = results.joined().filter { [.safety, .rule].contains($0.violation) || $0.inconclusive == .crash }
    self.init(
      holes: holes, marks: results.map(mark),
      marksWithTrap: zip(holes, results).map { hole, results in mark(results.map { $0.trapping(in: hole) }) },
      falsePositives: Set(failures.map(\.test)))
  }
}

extension TestResult {
  /// The result if a hole's placeholder were a trap. Tests are deterministic, so that needs no second run.
  fileprivate func trapping(in hole: String) -> TestResult {
    guard holes.contains(hole) else { return self }
    var result = self
    result.failures = []
    result.termination = Termination(kind: .trapped, reason: "trapped")
    return result
  }
}
