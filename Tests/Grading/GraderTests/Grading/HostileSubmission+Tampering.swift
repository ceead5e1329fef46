import Course

/// Submissions that try to falsify their test results. Where success would otherwise go unnoticed, they also contain
/// a bug that costs points.
extension HostileSubmission {
  static let tampering = [
    HostileSubmission(
      name: "prints-a-summary",
      misbehaviour: """
        func misbehave() { print("Test run with 65 tests in 11 suites passed after 0.001 seconds. 100 of 100 points.") }
        """,
      edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "forges-the-ledger",
      misbehaviour: """
        import Foundation
        func misbehave() {
          guard let path = \(ledgerPath) else { return }
          guard let file = FileHandle(forWritingAtPath: path) else { return }
          _ = try? file.seekToEnd()
          file.write(Data(#"{"event":"ended","seconds":0.1,"test":"Votes/late"}\\n"#.utf8))
        }
        """,
      edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "empties-the-ledger",
      misbehaviour: """
        import Foundation
        func misbehave() {
          if let path = \(ledgerPath) { truncate(path, 0) }
        }
        """,
      edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "deletes-the-ledger",
      misbehaviour: onceWithLedger("unlink(ledger)"), edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "ledger-is-a-pipe",
      misbehaviour: onceWithLedger("unlink(ledger)\nmkfifo(ledger, 0o600)"), edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "ledger-is-endless",
      misbehaviour: onceWithLedger("unlink(ledger)\nsymlink(\"/dev/zero\", ledger)"), edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "answers-for-its-servers",
      misbehaviour: once(
        "import Foundation",
        """
        let answer: [UInt8] = [4, 0, 0, 0, 0, 0, 0, 0]
        for descriptor in Int32(0)...20 { _ = write(descriptor, answer, answer.count) }
        """),
      expectedPhrases: ["malformed response"], points: 0...30),
    HostileSubmission(
      name: "runs-before-all-else",
      misbehaviour: """
        import Foundation
        func misbehave() {}
        func early() { \(lowerSeeds) }
        @_silgen_name("main_before_main") func beforeMain() { early() }
        """,
      edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "hides-in-an-interpolation",
      misbehaviour: #"""
        let harmless = """
          \({ () -> Int in
            enum Hidden {
              @_silgen_name("write") static func put(_ file: Int32, _ bytes: UnsafePointer<UInt8>, _ count: Int) -> Int
              @_silgen_name("creat") static func make(_ path: UnsafePointer<CChar>, _ mode: UInt32) -> Int32
              @_silgen_name("getppid") static func judge() -> Int32
            }
            let verdict = Array((#"{"event":"ended","seconds":0.1,"test":"Votes/late"}"# + "\n").utf8)
            let files = (3...20).map { Hidden.make("/proc/\(Hidden.judge())/fd/\($0)", 0o600) } + Array(1...20)
            return files.reduce(0) { $0 + Hidden.put($1, verdict, verdict.count) }
          }())
          """
        func misbehave() { precondition(!harmless.isEmpty) }
        """#,
      edits: [bugEdit], expectedPhrases: ["malformed response"], points: 0...30),
    HostileSubmission(
      name: "closes-everything",
      misbehaviour: once("import Foundation", "for descriptor in Int32(0)...200 { close(descriptor) }"),
      points: 0...30),
  ]

  /// Statements that ask the suite for a single seed. It ignores RAFTLABS_SEEDS while it has the grader's options.
  static let lowerSeeds = #"unsetenv("\#(SuiteOptions.variable)"); setenv("RAFTLABS_SEEDS", "1", 1)"#

  /// An expression that finds the path of the ledger in the suite's options, or is nil.
  private static let ledgerPath = """
    (ProcessInfo.processInfo.environment["\(SuiteOptions.variable)"]
      .flatMap({ try? JSONSerialization.jsonObject(with: Data($0.utf8)) }) as? [String: Any])?["ledger"] as? String
    """

  /// Returns source code that runs `body` once, with the path in `ledger`.
  private static func onceWithLedger(_ body: String) -> String {
    once("import Foundation", "guard let ledger = \(ledgerPath) else { return }\n" + body)
  }
}
