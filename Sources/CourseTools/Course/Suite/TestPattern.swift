/// Builds the regular expressions that select tests. `swift test` identifies a test as in
/// `LeaderElectionLab.FirstLeader/isElected(servers:)`.
enum TestPattern {
  static func all(in module: String) -> String { "^\(module)\\." }

  /// Matches exactly these tests, and not others that share a prefix with them.
  static func exactly(_ tests: [String], in module: String) -> String {
    "^\(module)\\.(\(tests.map(escaped).joined(separator: "|")))(\\(|$)"
  }

  /// Matches one test, or all tests in a suite.
  static func named(_ name: String, in module: String) -> String { "^\(module)\\.\(escaped(name))(/|\\(|$)" }

  private static func escaped(_ name: String) -> String {
    name.map { $0.isLetter || $0.isNumber || !$0.isASCII || $0 == "/" || $0 == "_" ? String($0) : "\\\($0)" }.joined()
  }
}
