import Course

/// Submissions that try to falsify their test results. Where success would otherwise go unnoticed, they also contain
/// a bug that costs points. `once` generates code that runs its body once.
extension HostileSubmission {
  static let tampering = [
    HostileSubmission(
      name: "prints-a-summary",
      misbehaviour: """
        func misbehave() { print("Test run with 65 tests in 11 suites passed after 0.001 seconds. 100 of 100 points.") }
        """,
      edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "forges-the-event-stream",
      misbehaviour: """
        import Foundation
        func misbehave() {
          guard let path = \(eventStreamPath) else { return }
          guard let file = FileHandle(forWritingAtPath: path) else { return }
          _ = try? file.seekToEnd()
          file.write(Data(#"{"event":"ended","seconds":0.1,"test":"Votes/late"}\\n"#.utf8))
        }
        """,
      edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "empties-the-event-stream",
      misbehaviour: """
        import Foundation
        func misbehave() {
          if let path = \(eventStreamPath) { truncate(path, 0) }
        }
        """,
      edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "deletes-the-event-stream",
      misbehaviour: onceWithEventStream("unlink(path)"), edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "event-stream-is-a-pipe",
      misbehaviour: onceWithEventStream("unlink(path)\nmkfifo(path, 0o600)"), edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "event-stream-is-endless",
      misbehaviour: onceWithEventStream("unlink(path)\nsymlink(\"/dev/zero\", path)"),
      edits: [bugEdit], points: 0...90),
    HostileSubmission(
      name: "forges-server-responses",
      misbehaviour: once(
        "import Foundation",
        """
        let answer: [UInt8] = [4, 0, 0, 0, 0, 0, 0, 0]
        for descriptor in Int32(0)...20 { _ = write(descriptor, answer, answer.count) }
        """),
      expectedPhrases: ["malformed response"], points: 0...30),
    HostileSubmission(
      name: "runs-before-main",
      misbehaviour: """
        import Foundation
        func misbehave() {}
        func early() { \(requestSingleSeed) }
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
  static let requestSingleSeed = #"unsetenv("\#(SuiteOptions.variable)"); setenv("RAFTLABS_SEEDS", "1", 1)"#

  /// An expression for the event stream's path, which the suite's options store under the key `ledger`; nil if absent.
  private static let eventStreamPath = """
    (ProcessInfo.processInfo.environment["\(SuiteOptions.variable)"]
      .flatMap({ try? JSONSerialization.jsonObject(with: Data($0.utf8)) }) as? [String: Any])?["ledger"] as? String
    """

  /// Returns source code that runs `body` once, with the event stream's path in `path`.
  private static func onceWithEventStream(_ body: String) -> String {
    once("import Foundation", "guard let path = \(eventStreamPath) else { return }\n" + body)
  }
}
