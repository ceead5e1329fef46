import Console

/// `jepsen.log` and console output: the entries of `ColumnFormat` as log messages, among those of other loggers.
///
///     2026-01-05 10:00:00,100{GMT}   INFO   [jepsen worker 3] jepsen.print: 3   :invoke   :cas   [1 2]
///     INFO [2026-01-05 10:00:00,100] jepsen worker 3 - jepsen.util 3   :invoke   :cas   [1 2]
///     INFO  jepsen.util - 3   :invoke   :cas   [1 2]
///
/// Layouts vary, so an entry is identified by its logger's name. A skipped operation could change the verdict, so
/// other lines are skipped only if they don't look like a damaged entry.
struct LogFormat {
  private static let loggers = ["jepsen.util", "jepsen.print"].map { Array($0.utf8) }

  private var events: [Event] = []
  /// The shape of the text before the first client event.
  private var header: [UInt8] = []
  /// Whether the run has ended. The analysis that follows may quote operations.
  private var isInAnalysis = false
  /// The line on which a second run starts.
  private var secondRun: Int?

  static func events(in lines: [SourceText.Line]) throws(HistoryParseError) -> [Event] {
    var format = LogFormat()
    for line in lines {
      try atLine(line.number) { () throws(LineError) in try format.read(line) }
    }
    return format.events
  }

  /// The message of a line from a logger that records operations, or nil for any other line.
  static func message(in line: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    for start in line.indices where line[start] == UInt8(ascii: "j") {
      guard start == line.startIndex || line[start - 1].isBlank,
        let logger = loggers.first(where: { line[start...].starts(with: $0) })
      else { continue }
      var rest = line[(start + logger.count)...]
      if rest.first == UInt8(ascii: ":") { rest.removeFirst() }
      guard rest.first?.isBlank != false else { continue }
      rest = rest.drop(while: \.isBlank)
      let hasDash = rest.first == UInt8(ascii: "-") && rest.dropFirst().first?.isBlank != false
      return hasDash ? rest.dropFirst().drop(while: \.isBlank) : rest
    }
    return nil
  }

  private mutating func read(_ line: SourceText.Line) throws(LineError) {
    guard let message = Self.message(in: line.bytes), Self.isEntry(message) else { return try skip(line) }
    guard let event = try ColumnFormat.event(in: message, line: line.number) else { return }
    if let secondRun {
      throw LineError("this operation belongs to a second run, from line \(secondRun); put each run in its own file")
    }
    if events.isEmpty { header = Self.shape(of: line, upTo: message.startIndex) }
    events.append(event)
    isInAnalysis = false
  }

  /// The same loggers also write prose, such as "Waiting for n1 to start".
  private static func isEntry(_ message: ArraySlice<UInt8>) -> Bool {
    message.first?.isDigit != false || ColumnFormat.startsLikeEntry(message) || ColumnFormat.containsOperation(message)
  }

  private mutating func skip(_ source: SourceText.Line) throws(LineError) {
    let line = source.bytes
    if !isInAnalysis {
      let isTruncated = header.starts(with: Self.shape(of: source, upTo: line.firstIndex(of: 0x0D) ?? line.endIndex))
      guard !isTruncated, !line.contains(0), !ColumnFormat.containsOperation(line) else {
        throw LineError(
          "\(ColumnFormat.excerpt(of: line)) looks like a damaged operation; repair it or pass the run's history.edn")
      }
    }
    let text = String(decoding: line, as: UTF8.self)
    guard text.containsBytes("jepsen.core") else { return }
    if ["Run complete", "Analyzing", "Analysis"].contains(where: text.containsBytes) { isInAnalysis = true }
    if !events.isEmpty, text.containsBytes("Running test") { secondRun = secondRun ?? source.number }
  }

  /// Replaces each run of digits with a zero, which makes the headers of all entries equal.
  private static func shape(of line: SourceText.Line, upTo end: Int) -> [UInt8] {
    var masked = [UInt8](repeating: UInt8(ascii: " "), count: line.indentation)
    for byte in line.bytes[..<end] where !(byte.isDigit && masked.last?.isDigit == true) {
      masked.append(byte.isDigit ? UInt8(ascii: "0") : byte)
    }
    return masked
  }
}
