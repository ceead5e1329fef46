/// `history.txt`: one event per line, with the process, type, function, value and an optional error in columns.
///
///     3   :invoke   :cas   [1 2]
///     3   :info     :cas   [1 2]   indeterminate: connection reset
///
/// The error is free text and may continue on the following lines.
enum ColumnFormat {
  static func events(in lines: [SourceText.Line]) throws(HistoryParseError) -> [Event] {
    var events: [Event] = []
    var isInError = false
    for (number, line) in lines.lazy.map({ ($0.number, $0.bytes) }) {
      if startsLikeEntry(line) {
        let event = try atLine(number) { () throws(LineError) in try Self.event(in: line, line: number) }
        if let event { events.append(event) }
        isInError = event.map { $0.error != .nil } ?? (line.count { $0 == 0x09 } >= 4)
      } else if !isInError || containsOperation(line) {
        throw HistoryParseError(
          line: number,
          message: "expected an operation from history.edn, history.txt or jepsen.log, found \(excerpt(of: line))")
      }
    }
    return events
  }

  /// Parses one entry. Returns nil if it isn't a client's.
  static func event(in columns: ArraySlice<UInt8>, line: Int) throws(LineError) -> Event? {
    var reader = EDNReader(columns)
    var fields = Event.Fields(process: try reader.next())
    if fields.process?.isProcessNumber == true, columns.first != UInt8(ascii: "-") {
      fields.type = try reader.next()
      fields.function = try reader.next()
    } else {
      // Other processes can log anything, so their columns need not be valid EDN.
      fields.type = try? reader.next()
      fields.function = try? reader.next()
      if fields.process != nil, try Event(fields, line: line) == nil {
        try refuseOperation(in: reader.unread)
        return nil
      }
    }
    guard let value = try reader.next() else {
      throw LineError("expected the columns PROCESS TYPE FUNCTION VALUE, found \(excerpt(of: columns))")
    }
    fields.value = value
    fields.error = try error(in: reader.unread, after: fields)
    return fields.isAnnotation ? nil : try Event(fields, line: line)
  }

  private static func error(in rest: ArraySlice<UInt8>, after fields: Event.Fields) throws(LineError) -> EDN? {
    let text = rest.drop(while: \.isBlank)
    guard let first = text.first, first != UInt8(ascii: ";") else { return nil }
    try refuseOperation(in: text)
    // Unless the operation went wrong, anything but a separate error column may be the rest of the value, as in 1,000.
    let isColumn = first == UInt8(ascii: ":") || (rest.first == 0x09 && !first.isDigit)
    let expectsError = [.fail, .info].contains(Event.Kind(fields.type))
    if !expectsError, !isColumn, text.contains(where: { !$0.isBlank && $0 != UInt8(ascii: ",") }) {
      throw LineError("unexpected \(excerpt(of: text)) after the value \(fields.value ?? .nil)")
    }
    var reader = EDNReader(text)
    if let error = try? reader.next(), reader.unread.allSatisfy(\.isBlank) { return error }
    // Jepsen prints errors without quotes, so only the leading keyword of [:name some text] is reliable.
    reader = EDNReader(text.drop { $0 == UInt8(ascii: "[") })
    if let name = try? reader.next(), name.keyword != nil { return name }
    return .string(Array(text))
  }

  private static func refuseOperation(in rest: ArraySlice<UInt8>) throws(LineError) {
    guard containsOperation(rest) else { return }
    throw LineError("this line contains a second operation; is a line break missing?")
  }

  // MARK: Recognizing damaged entries

  /// Whether the line is an entry, or what is left of one after truncation.
  static func startsLikeEntry(_ line: ArraySlice<UInt8>) -> Bool {
    var reader = EDNReader(line)
    guard let process = try? reader.next(), process.isProcessNumber || process.isProcessName else { return false }
    let type = reader.unread.drop(while: \.isBlank)
    if type.isEmpty { return process.isProcessNumber || process.keyword != nil }
    return type.first == UInt8(ascii: ":")
  }

  /// Whether the text has a type column, either after a process number or before a supported function.
  static func containsOperation(_ text: ArraySlice<UInt8>) -> Bool {
    guard text.contains(UInt8(ascii: ":")) else { return false }
    let words = text.split(whereSeparator: \.isBlank).map { EDN(token: String(decoding: $0, as: UTF8.self)) }
    return words.indices.contains { index in
      guard Event.Kind(words[index]) != nil else { return false }
      let next = words.dropFirst(index + 1).first
      let followsProcess = index > 0 && words[index - 1].isProcessNumber
      return Event.Function(next) != nil || (followsProcess && (next == nil || next?.keyword != nil))
    }
  }

  static func excerpt(of text: ArraySlice<UInt8>) -> String {
    "\"\(EDN.opaque(String(decoding: text, as: UTF8.self)))\""
  }
}
