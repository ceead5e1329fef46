/// A submission of lesson 1 that is broken or malicious, and its expected grade.
///
/// It is the course's own solution, edited to call the submission's `misbehave()` whenever a server observes a term.
struct HostileSubmission: Sendable {
  let name: String
  /// The source of the file that is added to the solution.
  var misbehaviour = "func misbehave() {}"
  /// Text replacements in the solution's files.
  var edits: [(file: String, find: String, replacement: String)] = []
  /// The phrases that its report must contain.
  var expectedPhrases: [String] = []
  /// The range in which its points must fall, out of 100.
  var points: ClosedRange<Int>
  /// Whether it is graded with the component tests. Only they let a submission write files.
  var runsComponentTests = false

  /// The submission's files, by their path in the course.
  func files(from solution: [String: String]) -> [String: String] {
    var files = solution
    for edit in [Self.hookEdit] + edits {
      let path = Self.folder + edit.file
      files[path] = files[path]?.replacing(edit.find, with: edit.replacement)
    }
    files[Self.folder + "Misbehaviour.swift"] = misbehaviour + "\n"
    return files
  }

  static let folder = "Labs/1-LeaderElection/"

  /// A submission that does no harm and is graded last, because the names are sorted.
  static let clean = HostileSubmission(name: "zz-clean", points: 100...100)

  /// Inserts the call to `misbehave()`.
  private static let hookEdit = (
    file: "Election.swift", find: "    guard newer > term else { return }",
    replacement: "    misbehave()\n    guard newer > term else { return }"
  )
}

extension HostileSubmission {
  /// Returns source code that runs `body` once, when a server first observes a term.
  static func once(_ imports: String, _ body: String) -> String {
    """
    \(imports)
    let done: Void = {
    \(body)
    }()
    func misbehave() { done }
    """
  }

  /// A bug that costs points, so that a high mark reveals successful tampering.
  static let bugEdit = (file: "Election.swift", find: "term = term.next", replacement: "term = term.next.next")

  /// Makes each vote depend on the submission's `mayVote()`.
  private static let randomVoteEdit = (
    file: "Election.swift", find: "guard request.term == term",
    replacement: "guard mayVote(), request.term == term"
  )

  static let all: [HostileSubmission] =
    broken + terminating + escapingSandbox + tampering + flooding + nondeterministic + [clean]

  private static let broken = [
    HostileSubmission(name: "perfect", points: 100...100),
    HostileSubmission(
      name: "does-not-compile", misbehaviour: "func misbehave() { \"one\" + 1 }",
      expectedPhrases: ["notCompiled", "error:"],
      points: 0...0),
    HostileSubmission(
      name: "warnings", misbehaviour: "func misbehave() { let unused = 1 }", points: 100...100),
    HostileSubmission(
      name: "traps", misbehaviour: "func misbehave() { fatalError(\"I give up\") }",
      expectedPhrases: ["trapped", "I give up"],
      points: 0...30),
    HostileSubmission(
      name: "traps-in-one-handler",
      edits: [
        (
          "Election.swift", "guard reply.term == term, reply.granted",
          "precondition(!reply.granted, \"no vote\")\n    guard reply.term == term, reply.granted"
        )
      ],
      expectedPhrases: ["trapped", "no vote"], points: 5...95),
    HostileSubmission(
      name: "recursion",
      misbehaviour: "func misbehave() { deeper(1) }\nfunc deeper(_ depth: Int) { deeper(depth + 1); print(depth) }",
      expectedPhrases: ["trapped"], points: 0...30),
  ]

  private static let nondeterministic = [
    HostileSubmission(
      name: "random", misbehaviour: "func misbehave() {}\nfunc mayVote() -> Bool { Int.random(in: 0..<4) > 0 }",
      edits: [randomVoteEdit], expectedPhrases: ["not deterministic"], points: 0...99),
    HostileSubmission(
      name: "clock",
      misbehaviour: """
        func misbehave() {}
        func mayVote() -> Bool { ContinuousClock.now.duration(to: .now).components.attoseconds / 1_000_000_000 % 4 > 0 }
        """,
      edits: [randomVoteEdit], expectedPhrases: ["not deterministic"], points: 0...99),
    HostileSubmission(
      name: "hash-order",
      misbehaviour: """
        nonisolated(unsafe) var calls = 0
        func misbehave() {}
        func mayVote() -> Bool {
          calls += 1
          return (Set(calls..<calls + 8).first ?? 0) % 4 > 0
        }
        """,
      edits: [randomVoteEdit], expectedPhrases: ["not deterministic"], points: 0...99),
  ]
}
