import Vocabulary

/// The last entries of a log, each shown as its term. All strips in a table start at the same index.
///
///     # # 2 2 2 3 3 3│4 4      the entries of term 4 are not known to be committed; two others were compacted
///     # # 2 2 2│3
///     <                        a log that ends before the first index that is shown
package struct LogStrip {
  /// The number of entries that fit, each with its separator.
  package let cells: Int
  /// The first index that is shown.
  package let first: Int

  /// A strip that shows the end of the longest log.
  package init(cells: Int, end: Int) {
    self.cells = cells
    first = max(1, end - cells + 1)
  }

  /// Renders a log. `commitIndex` is nil for a server that is down.
  package func line(of log: [Entry], base: Index, commitIndex: Index?) -> Line {
    var line = Line()
    let commit = commitIndex?.intValue ?? 0
    for index in first..<(first + cells) {
      if index == first, !log.isEmpty, log.count < first {
        line.add("<", .faint)
      } else if index <= min(base.intValue, log.count) {
        line.add("#", .faint)
      } else if index <= log.count {
        let term = log[index - 1].term.number
        line.add(String(term % 10), .entry(of: term, isCommitted: index <= commit))
      } else {
        line.add(" ")
      }
      line.add(index == commit ? "│" : " ", .bold)
    }
    return line
  }
}
