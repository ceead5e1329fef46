import Console

/// A hole in `Sources/`: the code between two markers, which students write themselves.
package struct MarkedHole: Equatable {
  /// The number of the hole, as in `1.3`.
  package let hole: String
  /// The placeholder value that the unfilled hole returns; nil if it returns nothing.
  package let value: String?
  package let indentation: String
  /// The 0-based line range, including both markers.
  package let lines: ClosedRange<Int>
}

/// An invalid marker and its location.
struct MarkerError: Equatable {
  /// The line, counted from 1.
  package let line: Int
  package let message: String
}

/// The hole markers in one file.
///
///     // hole 1.2: return false
///     …the solution…
///     // end of hole 1.2
package struct HoleMarkers: Equatable {
  package private(set) var holes: [MarkedHole] = []
  private(set) var errors: [MarkerError] = []

  /// Whether a line is a marker, including a malformed one.
  package static func isMarker(_ line: some StringProtocol) -> Bool { ParsedMarker(line) != nil }

  package init(in text: String) {
    var open: MarkedHole?
    for (number, line) in text.lines.enumerated() {
      guard let marker = ParsedMarker(line) else { continue }
      switch marker {
      case .malformed(let reason):
        report(reason, at: number)
      case .begins(let hole, let value):
        if let open { report("hole \(hole) begins before hole \(open.hole) ends", at: number) }
        open = MarkedHole(hole: hole, value: value, indentation: line.indentation, lines: number...number)
      case .ends(let hole):
        close(&open, hole, at: number)
      }
    }
    if let open { report("hole \(open.hole) has no \"// end of hole \(open.hole)\"", at: open.lines.lowerBound) }
  }

  private mutating func close(_ open: inout MarkedHole?, _ hole: String, at number: Int) {
    guard let begun = open, begun.hole == hole else {
      let begun = open.map { "hole \($0.hole)" } ?? "no hole"
      return report("hole \(hole) ends here, but \(begun) is open", at: number)
    }
    if number == begun.lines.lowerBound + 1 {
      report("hole \(hole) is empty: there is no code between its markers", at: number - 1)
    }
    holes.append(
      MarkedHole(
        hole: hole, value: begun.value, indentation: begun.indentation, lines: begun.lines.lowerBound...number))
    open = nil
  }

  private mutating func report(_ message: String, at number: Int) {
    errors.append(MarkerError(line: number + 1, message: message))
  }
}

extension HoleMarkers {
  /// The parsed marker on one line.
  private enum ParsedMarker {
    case begins(String, value: String?)
    case ends(String)
    case malformed(String)

    private static let expectedSyntax =
      "expected `// hole 1.2`, `// hole 1.2: return VALUE` or `// end of hole 1.2`"

    init?(_ line: some StringProtocol) {
      // Every `lab test` reads the markers, and compiling a regular expression for each line would be slow.
      guard line.lowercased().containsBytes("hole ") else { return nil }
      let text = line.trimmed
      guard text.hasPrefix("//") else { return nil }
      let start = text.drop { !$0.isNumber }
      let number = String(start.prefix { $0.isNumber || $0 == "." })
      let isNumber = number.split(separator: ".", omittingEmptySubsequences: false).map(\.isEmpty) == [false, false]
      let value = start.dropFirst("\(number): return ".count).trimmed
      if isNumber, text == "// end of hole \(number)" {
        self = .ends(number)
      } else if isNumber, text == "// hole \(number)" {
        self = .begins(number, value: nil)
      } else if isNumber, text == "// hole \(number): return \(value)" {
        self = .begins(number, value: value)
      } else if text.firstMatch(of: /^\/\/+ *(end of )?hole \d/.ignoresCase()) != nil {
        self = .malformed("\"\(text)\" is not a valid marker; \(Self.expectedSyntax)")
      } else {
        return nil
      }
    }
  }
}
