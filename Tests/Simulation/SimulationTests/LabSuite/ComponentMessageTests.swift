import Checkers
import TestTraits
import Testing

@testable import LabSuite

/// A component test's `checkSetup` calls verify preconditions, and fail the
/// test only in a strict run, which is used for the reference solution.
@Suite("The failure messages of component tests", .deadline)
struct ComponentMessageTests {
  @Test("a later failure keeps its category, but describes the first setup that went wrong", arguments: [true, false])
  func describesSetup(isSetupValid: Bool) {
    let violation = #expect(throws: Violation.self) {
      try SetupCheck().run(isStrict: false) {
        checkSetup(isSetupValid, "First.")
        checkSetup(isSetupValid, "Second.")
        try require(false, .safety(.oneVote), "Later.")
      }
    }
    #expect(violation?.category == .safety)
    #expect(violation?.explanation.hasSuffix(isSetupValid ? "Later." : "First.") == true)
  }

  @Test("a setup check alone fails only the reference solution")
  func keepsVerdict() throws {
    try SetupCheck().run(isStrict: false) { checkSetup(false, "") }
    #expect(throws: Violation.self) { try SetupCheck().run(isStrict: true) { checkSetup(false, "") } }
  }

  @Test(
    "an encoding names the first field that differs",
    arguments: [
      ([1, 2, 3], nil), ([1, 2, 4], "Expected the term at byte 1 to be [2, 3], but got [2, 4]."),
      ([1], "Expected the term at byte 1 to be [2, 3], but the bytes end there."),
      ([1, 2, 3, 0], "Expected the end at byte 3, but it is at byte 4."),
    ] as [([UInt8], String?)])
  func namesField(bytes: [UInt8], text: String?) {
    var encoding = Encoding()
    encoding.add("the kind", [1])
    encoding.add("the term", [2, 3])
    #expect(encoding.difference(from: bytes)?.text == text)
  }
}
