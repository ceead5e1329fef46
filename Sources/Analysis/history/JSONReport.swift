/// The output of `--format json`.
struct JSONReport: Encodable {
  struct History: Encodable {
    let file: String
    let verdict: String
    let operations: Int
    let seconds: Double
    /// The reason for an unknown verdict.
    let reason: String?
    /// The answer that no linearization explains.
    let violation: String?
    /// A diagram of the shortest non-linearizable prefix.
    let timeline: String?
    /// The assumptions that the verdict depends on, if there are any.
    let notes: [String]?
  }

  private(set) var histories: [History] = []
  /// The errors from reading histories and writing web pages.
  var problems: [String] = []

  mutating func add(_ result: HistoryResult, on file: String) {
    histories.append(
      History(
        file: file, verdict: result.verdict.rawValue, operations: result.operations,
        seconds: result.time / .seconds(1), reason: result.reason, violation: result.violation?.explanation,
        timeline: result.violation?.timeline, notes: result.notes.isEmpty ? nil : result.notes))
  }
}
