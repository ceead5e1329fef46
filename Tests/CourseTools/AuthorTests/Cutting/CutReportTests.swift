import TestTraits
import Testing

@testable import Course
@testable import author

@Suite("The report of lab cut", .deadline)
struct CutReportTests {
  private let changed = CutReport.Difference(path: "Labs/A.swift", message: "Labs/A.swift: is missing", isWritten: true)
  private let stranger = CutReport.Difference(path: "Labs/B.swift", message: "Labs/B.swift: why?", isWritten: false)

  @Test("a check fails if a file differs, and regenerating the files succeeds")
  func judges() {
    #expect(CutReport(isCheck: true).isSuccess)
    #expect(!CutReport(isCheck: true, differences: [stranger]).isSuccess)
    #expect(CutReport(isCheck: false, differences: [changed, stranger]).isSuccess)
    let fault = Cutter.MarkerDiagnostic(file: "A.swift", line: 3, message: "no end")
    #expect(!CutReport(isCheck: false, faults: [fault]).isSuccess)
    #expect(CutReport(isCheck: false, faults: [fault]).text == "A.swift:3: no end")
  }

  @Test("the report lists the files that were written and skipped")
  func tells() {
    #expect(
      CutReport(isCheck: false, differences: [changed, stranger]).text
        == "wrote Labs/A.swift\nskipped Labs/B.swift: why?")
    #expect(CutReport(isCheck: false).text == "Labs/ already matches Sources/.")
    #expect(
      CutReport(isCheck: true, differences: [stranger]).text.hasSuffix(
        "Found 1 outdated file in Labs/. Run `swift run lab cut` to regenerate the labs."))
  }
}
