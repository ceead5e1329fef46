/// `history.edn`: one map per event, optionally enclosed in a vector or a list.
///
///     {:index 0, :time 10, :type :invoke, :process 3, :f :cas, :value [1 2]}
struct EDNFormat {
  private let bytes: [UInt8]
  private var reader: EDNReader
  private var log = EventLog()
  /// The line on which the current entry starts, and the position up to which lines have been counted.
  private var line = 1
  private var counted = 0
  private var lastIndex = -1

  static func matches(_ text: SourceText) -> Bool {
    var reader = EDNReader(text.bytes[...])
    do {
      // A log line can start with a bracket too, as in "[main] INFO".
      let isCollection = try reader.consume("[") || reader.consume("(")
      return try reader.peek().map { "{#])".utf8.contains($0) } ?? isCollection
    } catch {
      return true
    }
  }

  static func read(_ text: SourceText) throws(HistoryParseError) -> EventLog {
    var format = EDNFormat(bytes: text.bytes, reader: EDNReader(text.bytes[...]))
    do {
      try format.readEntries()
    } catch {
      throw HistoryParseError(line: format.line, message: error.message)
    }
    return format.log
  }

  private mutating func readEntries() throws(LineError) {
    var closer: Unicode.Scalar?
    if try reader.consume("[") {
      closer = "]"
    } else if try reader.consume("(") {
      closer = ")"
    }
    log.isCollection = closer != nil
    while try advance() {
      if let closer, try reader.consume(closer) {
        guard try advance() else { return }
        throw LineError("the file continues after the closing \(closer); put each history in its own file")
      }
      try readEntry()
    }
    if let closer { throw LineError("the history has no closing \(closer); is the file truncated?") }
  }

  /// Moves to the next entry. Returns false at the end of the file.
  private mutating func advance() throws(LineError) -> Bool {
    guard try reader.peek() != nil else { return false }
    line += bytes[counted..<reader.position].count { $0 == 0x0A }
    counted = reader.position
    return true
  }

  private mutating func readEntry() throws(LineError) {
    guard !reader.unread.starts(with: "{\"@timestamp\":".utf8), !reader.unread.starts(with: "{\"type\":".utf8) else {
      throw LineError("JSON is not supported; pass the run's history.edn")
    }
    var fields = Event.Fields()
    var index: EDN?
    try reader.map { name, value throws(LineError) in
      func set(_ field: inout EDN?) throws(LineError) {
        guard field == nil else { throw LineError(":\(name) occurs twice; is the operation truncated?") }
        field = value
      }
      switch name {
      case "process": try set(&fields.process)
      case "type": try set(&fields.type)
      case "f": try set(&fields.function)
      case "key": try set(&fields.key)
      case "value": try set(&fields.value)
      case "error": try set(&fields.error)
      case "index": index = value
      default: break
      }
    }
    guard !fields.isAnnotation, let event = try Event(fields, line: line) else {
      // A collection without client events is linearizable, which must not hide the clients of another workload.
      guard log.isCollection, Event.Kind(fields.type) == .invoke, !fields.isFromNemesis else { return }
      throw Event.unsupported(fields.function ?? .nil)
    }
    log.events.append(event)
    guard case .integer(let number)? = index, number >= 0 else { return }
    if number <= lastIndex, log.notes.isEmpty {
      log.notes.append("line \(line) has :index \(number) after \(lastIndex); events were checked in file order")
    }
    lastIndex = number
  }
}
