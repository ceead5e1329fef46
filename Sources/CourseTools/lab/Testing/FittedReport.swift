import Console

/// A report that drops its less important parts until it fits into a given number of rows.
struct FittedReport {
  /// The optional parts, in the order in which they are dropped.
  enum Part: CaseIterable {
    case logs, meaning, locations, suites, extras, spacing, advice, drawing, finding, scriptedPeer, otherFailure,
      printed
  }

  enum Element {
    /// Text that is dropped with `part`, or never if that is nil. `otherwise` then takes its place.
    case text(String, Part? = nil, otherwise: String = "")
    /// A list of events, given the maximum number of unmarked ones.
    case events((_ limit: Int) -> String)

    static var blank: Element { .text(" ", .spacing) }
  }

  var elements: [Element]
  let terminal: Terminal

  /// The number of unmarked events that are more important than a part.
  private static func events(before part: Part) -> Int {
    switch part {
    case .otherFailure: 2
    case .printed: 0
    default: 6
    }
  }

  /// Returns as much of the report as fits.
  func text(fitting height: Int) -> String {
    var omitted: Set<Part> = []
    for part in Part.allCases.map(Optional.init) + [nil] {
      let limits = stride(from: min(100, height), through: part.map(Self.events) ?? 0, by: -1)
      let texts = limits.lazy.map { paragraphs(events: $0, without: omitted).joined(separator: "\n") }
      if let text = texts.first(where: { terminal.height(of: $0) <= height }) { return text }
      if let part { omitted.insert(part) }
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
      case .text(_, .spacing, _): if !omitted.contains(.spacing), lines.last?.isEmpty == false { lines.append("") }
      case .text(let text, let part, let shorter):
        lines += [part.map(omitted.contains) == true ? shorter : text].filter { !$0.isEmpty }
      case .events(let list): lines += [list(limit)].filter { !$0.isEmpty }
      }
    }
    if lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }
}
