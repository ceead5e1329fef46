import TestTraits
import Testing

@testable import Course
@testable import author

/// `lab cut` generates the starters in `Labs/` from the solutions in `Sources/`. With `--check`, it only compares them.
@Suite("The report of lab cut", .deadline)
struct CutReportTests {
  private let changed = CutReport.Difference(path: "Labs/A.swift", message: "Labs/A.swift: is missing", isWritten: true)
  private let unexpected = CutReport.Difference(path: "Labs/B.swift", message: "Labs/B.swift: why?", isWritten: false)

  @Test("a check fails if a file differs, and regenerating the files succeeds")
  func success() {
    #expect(CutReport(isCheck: true).isSuccess)
    #expect(!CutReport(isCheck: true, differences: [unexpected]).isSuccess)
    #expect(CutReport(isCheck: false, differences: [changed, unexpected]).isSuccess)
    let markerError = Cutter.MarkerDiagnostic(file: "A.swift", line: 3, message: "no end")
    // `faults` are the invalid hole markers.
    #expect(!CutReport(isCheck: false, faults: [markerError]).isSuccess)
    #expect(CutReport(isCheck: false, faults: [markerError]).text == "A.swift:3: no end")
  }

  @Test("the report lists the files that were written and skipped")
  func text() {
    #expect(
      CutReport(isCheck: false, differences: [changed, unexpected]).text
        == "wrote Labs/A.swift\nskipped Labs/B.swift: why?")
    #expect(CutReport(isCheck: false).text == "Labs/ already matches Sources/.")
    #expect(
      CutReport(isCheck: true, differences: [unexpected]).text.hasSuffix(
        "Found 1 outdated file in Labs/. Run `swift run lab cut` to regenerate the labs."))
  }
}
