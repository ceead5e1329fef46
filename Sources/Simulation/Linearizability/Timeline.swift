/// Renders a counterexample as text, with one line per operation and a bar from its invocation to its response.
///
///     C1  ├──────────┤             put x "1"                       1
///     C2       ├──────────────┤    get x → "1"                     2
///     C1                  ├──────┤ get x → no value                ✗
///     next get x → no value: x is "1"
struct Timeline<Model: SequentialModel> {
  private let excerpt: Excerpt<Model>
  private let width: Int
  private let nameWidth: Int
  private var counterexample: Counterexample<Model> { excerpt.counterexample }
  private static var barWidth: Int { 24 }

  /// Creates a timeline of the last `count` operations, at most `width` characters wide.
  init(_ counterexample: Counterexample<Model>, last count: Int, width: Int) {
    self.width = width
    excerpt = Excerpt(of: counterexample, last: count)
    nameWidth = 1 + (excerpt.shown.map { "C\(counterexample.operations[$0].client)".count } + [3]).reduce(0, max)
  }

  var text: String {
    let beginning = excerpt.omitted > 0 ? ["    … \(excerpt.omitted) earlier"] : []
    return (beginning + excerpt.shown.map(line(of:)) + contradictions).joined(separator: "\n")
  }

  private func line(of index: Int) -> String {
    let name = "C\(counterexample.operations[index].client)".padded(to: nameWidth)
    let mark = (excerpt.mark(of: index) ?? "·").leftPadded(to: "\(counterexample.order.count)".count + 1)
    let textWidth = max(8, width - Self.barWidth - name.count - mark.count - 1)
    return name + bar(of: index) + " " + counterexample.text(of: index).truncated(to: textWidth).padded(to: textWidth)
      + mark
  }

  private func bar(of index: Int) -> String {
    let (start, end) = excerpt.span(of: index)
    let scale = { $0 * (Self.barWidth - 1) / max(1, excerpt.eventCount - 1) }
    let first = scale(start)
    let last = scale(end)
    let responds = counterexample.operations[index].response != nil
    return (0..<Self.barWidth).map { column in
      switch column {
      case first: "├"
      case last where responds: "┤"
      case first...last: "─"
      default: " "
      }
    }.joined()
  }

  /// The operations that were tried and why each failed. Four or more with the same reason are summarized in one line.
  private var contradictions: [String] {
    let attempts = counterexample.attempts
    var lines: [String] = []
    for (index, attempt) in attempts.enumerated() {
      let similar = attempts.dropFirst().filter { $0.contradiction == attempt.contradiction }
      if index == 0 || similar.count < 4 {
        lines.append(
          "next \(counterexample.text(of: attempt.operation).truncated(to: width * 2 / 5)): \(attempt.contradiction)")
      } else if similar.first?.operation == attempt.operation {
        lines.append("next one of \(similar.count) others: \(attempt.contradiction)")
      }
    }
    return lines.map { $0.truncated(to: width) }
  }
}

extension Counterexample {
  /// Draws the last `count` operations as a text timeline. It shows each operation's duration, its position in the
  /// deepest partial linearization, and the operations that were tried next.
  public func timeline(last count: Int = 24, width: Int = 80) -> String {
    Timeline(self, last: count, width: width).text
  }
}

extension String {
  fileprivate func truncated(to width: Int) -> String { count <= width ? self : prefix(max(0, width - 1)) + "…" }
  fileprivate func padded(to width: Int) -> String { self + String(repeating: " ", count: max(0, width - count)) }
  fileprivate func leftPadded(to width: Int) -> String { String(repeating: " ", count: max(0, width - count)) + self }
}
