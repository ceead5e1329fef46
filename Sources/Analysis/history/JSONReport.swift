/// The verdicts for a program to read: one JSON document.
struct JSONReport: Encodable {
  struct History: Encodable {
    let file: String
    let verdict: String
    let operations: Int
    let seconds: Double
    /// The reason of an unknown verdict.
    let reason: String?
    /// The answer that no linearization explains.
    let violation: String?
    /// The shortest prefix without a linearization, drawn.
    let timeline: String?
    /// The assumptions that the verdict depends on, if there are any.
    let notes: [String]?
  }

  private(set) var histories: [History] = []
  /// The reasons why files have no verdict, or one that could not be shown.
  var problems: [String] = []

  mutating func add(_ result: HistoryResult, on file: String) {
    histories.append(
      History(
        file: file, verdict: result.verdict.rawValue, operations: result.operations,
        seconds: result.time / .seconds(1), reason: result.reason, violation: result.violation?.explanation,
        timeline: result.violation?.timeline, notes: result.notes.isEmpty ? nil : result.notes))
  }
}
