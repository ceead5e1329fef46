/// The client events of a file, in order. The file's contents determine its format; its name is ignored.
struct EventLog {
  var events: [Event] = []
  /// Whether one vector or list encloses the events, as in Knossos's files.
  var isCollection = false
  /// Anything about the file that may affect the verdict.
  var notes: [String] = []

  static func read(_ contents: String) throws(HistoryParseError) -> EventLog {
    let text = SourceText(contents)
    if EDNFormat.matches(text) { return try EDNFormat.read(text) }
    let lines = text.lines
    guard let first = lines.first, let last = lines.last else {
      throw HistoryParseError(line: 1, message: "the file is empty")
    }
    let isLog = !ColumnFormat.startsLikeEntry(first.bytes) && lines.contains { LogFormat.message(in: $0.bytes) != nil }
    var log = EventLog(events: isLog ? try LogFormat.events(in: lines) : try ColumnFormat.events(in: lines))
    // A truncated number is still a number. Other completions are compared with their invocations.
    if let event = log.events.last, event.line == last.number, event.kind == .ok, event.function == .read,
      text.bytes.last?.isDigit == true
    {
      log.notes.append("line \(event.line) has no line ending; if the file is truncated, its value may be incomplete")
    }
    return log
  }
}
