/// The color and weight of text on a terminal.
package struct TextStyle: Hashable, Sendable {
  /// The ANSI SGR parameters; empty for plain text.
  package let code: String

  package static let plain = TextStyle(code: "")
  package static let bold = TextStyle(code: "1")
  package static let faint = TextStyle(code: "2")
  package static let good = TextStyle(code: "1;32")
  package static let warning = TextStyle(code: "1;33")
  package static let bad = TextStyle(code: "1;31")
  package static let notice = TextStyle(code: "36")

  /// The style of a log entry. Consecutive terms have different colors, and committed entries are bold.
  package static func entry(of term: UInt64, isCommitted: Bool) -> TextStyle {
    let colors = [36, 33, 35, 32]
    return TextStyle(code: "\(isCommitted ? "1;" : "")\(colors[Int(term % UInt64(colors.count))])")
  }
}
