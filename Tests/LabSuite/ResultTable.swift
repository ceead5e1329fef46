import Checkers
import Foundation

/// The reference solution's results in an `ExhaustiveCheck`. `RAFTLABS_TELL=1 swift test` records them.
///
/// The text begins with the check's depth, start states and columns, each after a `?`. It then lists the distinct
/// results, each after an `=`, and has one row per state. A row has one cell per query and call. A cell is `-` if the
/// call is not allowed. Otherwise it has the number of the result and, if the state changes, a colon and the distance
/// to the next state's row. Numbers are in base 36.
package struct ResultTable: Sendable {
  struct Cell: Hashable {
    /// The index into the list of distinct results.
    let result: Int
    /// The distance from this row to that of the next state.
    var offset = 0
  }

  private let text: String
  private let file: String

  package init(_ text: String, file: String = #filePath) {
    self.text = text
    self.file = file
  }

  /// Parses the table, after recording it if that was requested.
  func contents<State>(for check: ExhaustiveCheck<State>) throws -> (results: [String], rows: [[Cell?]]) {
    let isRecording = ProcessInfo.processInfo.environment["RAFTLABS_TELL"] == "1" && CodeOrigin.isReference
    // The header can contain descriptions from the code under test, which a student may word differently.
    if CodeOrigin.isReference, !isRecording { try requireRecorded(for: check) }
    let table = isRecording ? try record(check) : text
    let lines = table.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
      .drop { $0.first == UInt8(ascii: "?") }
    let results = lines.prefix { $0.first == UInt8(ascii: "=") }
    precondition(!results.isEmpty, "the table in \(file) is empty; record it with RAFTLABS_TELL=1")
    let rows = lines.dropFirst(results.count).map { line in
      line.split(separator: UInt8(ascii: " ")).map { cell -> Cell? in
        let numbers = cell.split(separator: UInt8(ascii: ":")).compactMap { Int(Substring($0), radix: 36) }
        return numbers.first.map { Cell(result: $0, offset: numbers.count > 1 ? numbers[1] : 0) }
      }
    }
    return (results.map { String(Substring($0.dropFirst())) }, rows)
  }

  /// Throws if the check was edited after the table was recorded. A call without a column would never run.
  func requireRecorded<State>(for check: ExhaustiveCheck<State>) throws {
    try require(
      text.hasPrefix(Self.header(of: check) + "="), .progress(.coverage),
      "Expected the table in \(file) to have this check's depth, start states and calls, but it has others.",
      advice: "Record it again with `RAFTLABS_TELL=1 swift test`.")
  }

  private static func header<State>(of check: ExhaustiveCheck<State>) -> String {
    var lines = ["depth \(check.depth)"]
    lines += check.starts.map { "start \($0.text)" }
    lines += check.queries.map { "query \($0.text)" }
    lines += check.calls.map { "call \($0.text)" }
    return lines.map { "?\($0)\n" }.joined()
  }

  /// Writes the table into the raw string literal of its source file, and returns it.
  private func record<State>(_ check: ExhaustiveCheck<State>) throws -> String {
    let table = Self.text(of: check)
    let source = try String(contentsOfFile: file, encoding: .utf8)
    try source.replacing(/#"""\n(?s:.*)"""#/, with: "#\"\"\"\n\(table)\n\"\"\"#")
      .write(toFile: file, atomically: true, encoding: .utf8)
    return table
  }

  /// Explores the states breadth first. Those at the depth limit share a row if their queries agree.
  static func text<State>(of check: ExhaustiveCheck<State>) -> String {
    var results: [String] = []
    func cell(_ call: ExhaustiveCheck<State>.Call, _ state: inout State) -> Cell? {
      guard call.isAllowed(state) else { return nil }
      let result = call.run(&state)
      if !results.contains(result) { results.append(result) }
      return results.firstIndex(of: result).map { Cell(result: $0) }
    }
    func queryCells(of state: State) -> [Cell?] {
      var state = state
      return check.queries.map { cell($0, &state) }
    }
    var queue = check.starts.map { (state: $0.state, length: 0) }
    var rowOfState = Dictionary(zip(queue.map(\.state), 0...)) { first, _ in first }
    var rowOfQueryCells: [[Cell?]: Int] = [:]
    var rows: [String] = []
    while rows.count < queue.count {
      let (state, length) = queue[rows.count]
      var cells = queryCells(of: state)
      for call in check.calls where length < check.depth {
        var next = state
        cells.append(cell(call, &next))
        let cellsAtLimit = length + 1 == check.depth ? queryCells(of: next) : nil
        let row = rowOfState[next] ?? cellsAtLimit.flatMap { rowOfQueryCells[$0] } ?? queue.count
        if row == queue.count {
          queue.append((next, length + 1))
          if let cellsAtLimit { rowOfQueryCells[cellsAtLimit] = row } else { rowOfState[next] = row }
        }
        cells[cells.count - 1]?.offset = row - rows.count
      }
      rows.append(cells.map { $0?.text ?? "-" }.joined(separator: " "))
    }
    return header(of: check) + (results.map { "=\($0)" } + rows).joined(separator: "\n")
  }
}

extension ResultTable.Cell {
  fileprivate var text: String { String(result, radix: 36) + (offset == 0 ? "" : ":" + String(offset, radix: 36)) }
}
