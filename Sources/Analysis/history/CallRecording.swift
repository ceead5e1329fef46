import Console
import Linearizability

/// A counterexample as a recording that contains only client events; see `Notes/development/recording-format.md`.
///
/// A history has no timestamps, so each event's position serves as its time.
struct CallRecording {
  private struct Line: Encodable {
    let `is`: String
    var format: Int?
    var servers: Int?
    var order: Bool?
    var structured: Bool?
    var by: String?
    var at: Int?
    var cause: Int?
    var property: String?
    var text: String?
    var drawing: String?
    var kind: String?
    var fields: [String: String]?
    var calls: [Bar]?
  }

  /// A call on the violation's timeline.
  private struct Bar: Encodable {
    let by: String
    let text: String
    let start: Int
    let end: Int
    let pending: Bool
    let conflict: Bool
  }

  private let lines: [Line]

  init<Model>(of counterexample: Counterexample<Model>) {
    let moments = counterexample.moments()
    let header = Line(is: "run", format: 1, servers: 0, order: true, structured: true)
    let calls = zip(1..., moments).map { position, moment in
      let name = "C\(moment.client)"
      let text = moment.isResponse ? "\(name): \(moment.words)" : "\(name) calls: \(moment.words)"
      let (type, kind, field) = moment.isResponse ? ("return", "done", "answer") : ("call", "command", "command")
      return Line(is: type, by: name, at: position, text: text, kind: kind, fields: [field: moment.words])
    }
    let bars = counterexample.bars(last: 4).map { bar in
      Bar(
        by: "C\(bar.operation.client)", text: bar.text, start: bar.span.lowerBound, end: bar.span.upperBound,
        pending: bar.operation.response == nil, conflict: bar.isInConflict)
    }
    // The timeline's width is that of the panel beside the diagram.
    let end = Line(
      is: "violation", cause: moments.count, property: "Linearizability", text: counterexample.description,
      drawing: counterexample.timeline(width: 66), calls: bars)
    lines = [header] + calls + [end]
  }

  /// Returns the recording as JSON Lines. It escapes `<`, so that the text can be embedded in HTML.
  func text() throws -> String {
    try lines.map { try $0.jsonLine() }.joined(separator: "\n").replacing("<", with: "\\u003c")
  }
}
