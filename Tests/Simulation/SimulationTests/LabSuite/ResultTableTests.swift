import TestTraits
import Testing

@testable import LabSuite

@Suite("The tables of exhaustive checks", .deadline)
struct ResultTableTests {
  private func counter(depth: Int = 2, steps: [Int] = [1, 2]) -> ExhaustiveCheck<Int> {
    var check = ExhaustiveCheck(depth: depth, from: [("A counter", 0)])
    check.query("value") { $0 }
    for step in steps { check.step("add(\(step))") { value, _ in value += step } }
    return check
  }

  @Test("a table fits only the check that it was recorded for")
  func staleTables() throws {
    let table = ResultTable(ResultTable.text(of: counter()))
    try table.requireRecorded(for: counter())
    for edited in [counter(steps: [1, 2, 3]), counter(steps: [1]), counter(steps: [2, 1]), counter(depth: 3)] {
      #expect(throws: (any Error).self) { try table.requireRecorded(for: edited) }
    }
  }
}
