import Console

/// A lab as a suite of a JUnit report.
struct JUnitSuite {
  /// A test's outcome, in JUnit's terms.
  enum Result {
    case passed, failure, error, skipped
  }

  private let lab: LabGrade
  private let grade: SubmissionGrade

  init(lab: LabGrade, of grade: SubmissionGrade) {
    self.lab = lab
    self.grade = grade
  }

  var tests: Int { lab.listedTests.count }
  var failures: Int { count(.failure) }
  var errors: Int { count(.error) }
  private var skipped: Int { count(.skipped) }

  private func count(_ result: Result) -> Int { lab.listedTests.count { self.result(of: $0) == result } }

  private func result(of test: TestGrade) -> Result {
    if test.passed { return .passed }
    if test.wasRun { return .failure }
    return lab.state == .missing ? .skipped : .error
  }

  var element: Markup {
    """
    <testsuite name="\(lab.name): \(lab.title)" tests="\(tests)" failures="\(failures)" errors="\(errors)" \
    skipped="\(skipped)" time="\(lab.seconds.twoDecimals)">
    <properties>
    \(properties)
    </properties>
    \(lab.listedTests.map(testCase))
    <system-out>\(output.shortenedForReport)</system-out>
    </testsuite>
    """
  }

  private var properties: [Markup] {
    [
      ("submission", grade.submission), ("digest", grade.digest), ("stack", lab.stack.rawValue),
      ("points", lab.isWithheld ? "" : "\(lab.points)"), ("of", "\(lab.of)"), ("state", lab.outcome),
      ("isolation", grade.isolation?.description ?? "not recorded"), ("testsVersion", "\(lab.testsVersion)"),
    ].map { "<property name=\"\($0)\" value=\"\($1)\"/>" }
  }

  /// The remarks, and the compiler's output.
  private var output: String {
    let lines = grade.remarks + lab.markNotices + lab.remarks + [lab.compilerOutput ?? ""]
    return lines.filter { !$0.isEmpty }.joined(separator: "\n")
  }

  private func testCase(_ test: TestGrade) -> Markup {
    let name = "lab\(lab.lesson)\(lab.stack == .own ? "-own" : "").\(test.suite)"
    let output: Markup = """
      <system-out>\(test.title) (\(test.section)). \(test.points) of \(counted(test.of, "point"))\
      \(test.seedCount.map { ", \($0)" } ?? "").</system-out>
      """
    return """
      <testcase classname="\(name)" name="\(test.shortName)" time="\(test.seconds.twoDecimals)">
      \([resultElement(of: test), output])
      </testcase>
      """
  }

  /// The element that explains why a test did not pass; empty if it passed.
  private func resultElement(of test: TestGrade) -> Markup {
    switch result(of: test) {
    case .passed: ""
    case .skipped: "<skipped message=\"\(lab.outcome)\"/>"
    case .error: "<error type=\"NotRun\" message=\"\(lab.outcome)\"/>"
    case .failure:
      """
      <failure type="TestFailed" message="\(test.headline ?? "failed")">\(test.fullReport.shortenedForReport)</failure>
      """
    }
  }
}

extension String {
  /// The text, truncated for display on a build server.
  fileprivate var shortenedForReport: String { excerpt(of: 20_000) }
}
