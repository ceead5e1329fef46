import Course

/// Where in their source files tests have failed.
struct TestLocations {
  /// The paths of the lesson's test files.
  var files: [String] = []
  /// The statement of each test that led to its failed check, if that is known.
  var statements: [String: String] = [:]

  /// Returns the most precise location in the test itself, as a path and a line.
  func location(of result: TestResult) -> String? {
    if let statement = statements[result.test] { return statement }
    // A test reports only the name of its file, which is unique in a module.
    guard let location = result.place, let colon = location.lastIndex(of: ":"),
      let file = files.first(where: { "/\($0)".hasSuffix("/\(location[..<colon])") })
    else { return nil }
    if let check = result.shownFailure?.check, check.hasPrefix(file + ":") { return check }
    return file + location[colon...]
  }

  /// Returns the location in the test, unless that is the failed check itself.
  func caller(of result: TestResult) -> String? {
    guard result.verdict == .failed else { return nil }
    let location = location(of: result)
    return location == result.shownFailure?.check ? nil : location
  }
}
