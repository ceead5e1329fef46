import TestTraits
import Testing

@testable import LabSuite

/// An exhaustive check runs every sequence of steps up to some depth, and compares the results with a table that was
/// recorded from the reference solution.
@Suite("The tables of exhaustive checks", .deadline)
struct ResultTableTests {
  private func counterCheck(depth: Int = 2, steps: [Int] = [1, 2]) -> ExhaustiveCheck<Int> {
    var check = ExhaustiveCheck(depth: depth, from: [("A counter", 0)])
    check.query("value") { $0 }
    for step in steps { check.step("add(\(step))") { value, _ in value += step } }
    return check
  }

  @Test("a table fits only the check that it was recorded for")
  func staleTables() throws {
    let table = ResultTable(ResultTable.text(of: counterCheck()))
    try table.requireRecorded(for: counterCheck())
    for editedCheck in [
      counterCheck(steps: [1, 2, 3]), counterCheck(steps: [1]), counterCheck(steps: [2, 1]), counterCheck(depth: 3),
    ] {
      #expect(throws: (any Error).self) { try table.requireRecorded(for: editedCheck) }
    }
  }
}
