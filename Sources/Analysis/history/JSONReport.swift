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

  mutating func add(_ judgement: HistoryResult, on file: String) {
    histories.append(
      History(
        file: file, verdict: judgement.verdict.rawValue, operations: judgement.operations,
        seconds: judgement.time / .seconds(1), reason: judgement.reason, violation: judgement.violation?.sentence,
        timeline: judgement.violation?.timeline, notes: judgement.notes.isEmpty ? nil : judgement.notes))
  }
}
