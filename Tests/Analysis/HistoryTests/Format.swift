import Testing

@testable import history

/// The formats in which Jepsen and its tools Knossos and Maelstrom write a history. The first four are EDN, Clojure's
/// data notation. `columns` is Jepsen's history.txt, and the rest are log files.
enum Format: CaseIterable {
  case maps, vector, prettyList, records, columns, oldLog, maelstromLog, fileLog, consoleLog

  static let logs: [Format] = [.oldLog, .maelstromLog, .fileLog, .consoleLog]

  /// Writes events that are given as "PROCESS TYPE FUNCTION VALUE", optionally followed by " | ERROR".
  func text(_ events: [String]) -> String {
    let entries = events.enumerated().map { entry($1, index: $0) }
    return switch self {
    case .vector: "[\(entries.joined(separator: "\n "))]\n"
    case .prettyList: "; A history.\n(\(entries.joined(separator: "\n ")))\n"
    default: entries.map { $0 + "\n" }.joined()
    }
  }

  private func entry(_ event: String, index: Int) -> String {
    let parts = event.split(separator: " | ")
    let columns = parts[0].split(separator: " ", maxSplits: 3) + parts.dropFirst()
    let fields =
      [":index \(index)"] + zip([":process", ":type", ":f", ":value", ":error"], columns).map { "\($0) \($1)" }
    let row = columns.joined(separator: "\t")
    let thread = "jepsen worker \(columns[0].drop { $0 == ":" })"
    return switch self {
    case .maps, .vector: "{\(fields.joined(separator: ", "))}"
    case .prettyList: "{\(fields.reversed().joined(separator: ",\n  "))}"
    case .records: "#jepsen.history.Op{\(fields.joined(separator: ", "))}"
    case .columns: row
    case .oldLog: "INFO  jepsen.util - \(row)"
    case .maelstromLog: "INFO [2026-01-05 10:00:00,\(100 + index)] \(thread) - jepsen.util \(row)"
    case .fileLog: "2026-01-05 10:00:00,\(100 + index){GMT}\tINFO\t[\(thread)] jepsen.print: \(row)"
    case .consoleLog: "INFO\t[\(thread)] jepsen.util: \(row)"
    }
  }
}

/// The events of an operation that completes before the next one starts.
func operation(_ function: String, _ value: String, as type: String = "ok", by process: String = "0") -> [String] {
  let argument = function == "read" ? "nil" : value.split(separator: " | ")[0]
  return ["\(process) :invoke :\(function) \(argument)", "\(process) :\(type) :\(function) \(value)"]
}

/// Parses a history file's text, and checks it for linearizability with these command-line flags.
func checkHistory(_ text: String, _ flags: String...) throws -> HistoryResult {
  HistoryResult(try RecordedHistory(text), try Options(parsing: ["file"] + flags))
}

/// Returns the error from parsing this text, and fails the test if there is none.
func parseError(of text: String, sourceLocation: SourceLocation = #_sourceLocation) throws -> HistoryParseError {
  try #require(throws: HistoryParseError.self, "\(text)", sourceLocation: sourceLocation) {
    try RecordedHistory(text)
  }
}
