import Console

/// A report that drops its less important parts until it fits into a given number of rows.
struct FittedReport {
  /// The optional parts, in the order in which they are dropped.
  enum Part: CaseIterable {
    case logs, meaning, suites, extras, spacing, advice, drawing, scriptedPeer, events, printed
  }

  enum Element {
    /// Text that is dropped with `part`, or never if that is nil.
    case text(String, Part? = nil)
    /// A list of events, given the maximum number of unmarked ones.
    case events((_ limit: Int) -> String)

    static var blank: Element { .text(" ", .spacing) }
  }

  var elements: [Element]
  let terminal: Terminal

  /// The number of unmarked events that are more important than a part.
  private static func events(before part: Part) -> Int {
    switch part {
    case .logs, .meaning: 8
    case .suites, .extras: 4
    case .spacing: 2
    case .advice, .drawing, .scriptedPeer, .events, .printed: 0
    }
  }

  /// Returns as much of the report as fits.
  func text(fitting height: Int) -> String {
    var limit = 100
    var omitted: Set<Part> = []
    for part in Part.allCases {
      let limits = stride(from: limit, through: Self.events(before: part), by: -1)
      let texts = limits.lazy.map { paragraphs(events: $0, without: omitted).joined(separator: "\n") }
      if let text = texts.first(where: { terminal.height(of: $0) <= height }) { return text }
      limit = Self.events(before: part)
      omitted.insert(part)
    }
    return truncated(paragraphs(events: 0, without: omitted), into: height)
  }

  /// Shortens the tallest paragraphs, so that one long message does not push out the lines after it.
  private func truncated(_ paragraphs: [String], into height: Int) -> String {
    func text(rowsEach rows: Int) -> String {
      paragraphs.map { terminal.truncating($0, to: rows) }.joined(separator: "\n")
    }
    let rows = stride(from: height, to: 2, by: -1).first { terminal.height(of: text(rowsEach: $0)) <= height }
    return terminal.truncating(text(rowsEach: rows ?? 2), to: height)
  }

  private func paragraphs(events limit: Int, without omitted: Set<Part>) -> [String] {
    var lines: [String] = []
    for element in elements {
      switch element {
      case .text(let text, let part) where !text.isEmpty && part.map(omitted.contains) != true:
        if part != .spacing { lines.append(text) } else if lines.last?.isEmpty == false { lines.append("") }
      case .events(let list) where !omitted.contains(.events): lines += [list(limit)].filter { !$0.isEmpty }
      case .text, .events: break
      }
    }
    if lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }
}
