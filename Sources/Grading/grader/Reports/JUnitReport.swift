import Console

/// A grade as JUnit XML, which build servers read.
///
/// The format has no specification. This is what its readers agree on: what github.com/testmoapp/junitxml
/// describes, kept within Jenkins' schema (`junit-10.xsd` in github.com/jenkinsci/xunit-plugin). So there are no
/// properties of a test case, and `testsuites` does not count what was skipped.
///
/// Each lab is a suite, and each of its tests is a test case. A test that was not run is an error if the files do not
/// compile or grading stopped early, and is skipped if no files were submitted.
struct JUnitReport {
  let grade: SubmissionGrade

  var xml: String {
    let suites = grade.labs.map { JUnitSuite(lab: $0, of: grade) }
    let document: Markup = """
      <?xml version="1.0" encoding="UTF-8"?>
      <testsuites name="\(grade.submission)" tests="\(suites.sum(\.tests))" failures="\(suites.sum(\.failures))" \
      errors="\(suites.sum(\.errors))" time="\(grade.seconds.twoDecimals)">
      \(suites.map(\.element))
      </testsuites>

      """
    return document.text
  }
}

extension [JUnitSuite] {
  fileprivate func sum(_ count: KeyPath<JUnitSuite, Int>) -> Int { reduce(0) { $0 + $1[keyPath: count] } }
}
