import Checkers
import Holes
import Vocabulary

/// Tries every short sequence of calls on a component, and compares each result with the reference solution's.
///
/// The expected results come from a `ResultTable`, so students can run the check without having the solution. Use it
/// only for calls and inputs whose results the doc comments determine completely.
package struct ExhaustiveCheck<State: Hashable> {
  /// A call with fixed arguments, which is one column of the table.
  struct Call {
    let text: String
    /// Whether the call meets its preconditions. It is evaluated only for the reference solution.
    let isAllowed: (State) -> Bool
    /// Substrings that make a wrong result a broken rule, unless the expected result contains them too.
    let unsafe: [String]
    var isQuery = false
    /// Makes the call and describes its result.
    let run: (inout State) -> String
  }

  /// A start state and the calls that follow it.
  package struct Path: CustomStringConvertible {
    fileprivate let start: String
    /// Repeats the calls, and returns the resulting state.
    fileprivate var replay: () -> State
    package fileprivate(set) var calls: [String] = []

    package var description: String { ([start] + calls).joined(separator: "; ") }

    fileprivate mutating func append(_ call: Call) {
      calls.append(call.text)
      replay = { [replay] in
        var state = replay()
        // All queries gave correct results before the last call, so a query shares a step with that call.
        if !call.isQuery { ExecutionHistory.current?.startStep() }
        _ = call.run(&state)
        return state
      }
    }
  }

  /// A result that differs from the table's. It belongs to the last call of the path.
  package struct Mismatch {
    package let path: Path
    package let expected: String
    fileprivate let actual: String
    fileprivate let isUnsafe: Bool
  }

  /// A state of the code under test, and the row that the same calls lead to in the table.
  private struct Visit: Hashable {
    let row: Int
    let state: State
  }

  /// Correct code may keep more state than the reference solution, so a row can correspond to any number of states.
  private static var maxStatesPerRow: Int { 3 }

  /// The length of the longest sequence, not counting its final query.
  let depth: Int
  let starts: [(text: String, state: State)]
  private(set) var queries: [Call] = []
  private(set) var calls: [Call] = []

  package init(depth: Int, from starts: [(text: String, state: State)]) {
    self.depth = depth
    self.starts = starts
  }

  /// Adds a call that does not change the state. It is made after every sequence.
  ///
  /// A wrong result breaks a convention. It is a broken rule if it contains one of the `unsafe` texts and the
  /// expected result does not.
  package mutating func query<Result: Hashable>(
    _ text: String, unsafe: [String] = [], if isAllowed: @escaping (State) -> Bool = { _ in true },
    _ run: @escaping (State) -> Result
  ) {
    let texts = ResultTexts<Result>()
    queries.append(Call(text: text, isAllowed: isAllowed, unsafe: unsafe, isQuery: true) { texts[run($0), []] })
  }

  /// Adds a call that changes the state. Its result and its effects are checked like the result of a query.
  package mutating func call<Result: Hashable>(
    _ text: String, unsafe: [String] = [], if isAllowed: @escaping (State) -> Bool = { _ in true },
    _ run: @escaping (inout State, inout Effects) -> Result
  ) {
    let texts = ResultTexts<Result>()
    calls.append(
      Call(text: text, isAllowed: isAllowed, unsafe: unsafe) { state in
        var effects = Effects()
        return texts[run(&state, &effects), effects.list]
      })
  }

  /// Adds a call that changes the state and returns nothing.
  package mutating func step(
    _ text: String, if isAllowed: @escaping (State) -> Bool = { _ in true },
    _ run: @escaping (inout State, inout Effects) -> Void
  ) {
    call(text, if: isAllowed) { state, effects in
      run(&state, &effects)
      return NoResult()
    }
  }

  /// Throws a violation of `rule` for the shortest sequence with an unsafe result, or else with any wrong result.
  ///
  /// - Parameter component: what the calls are made on, for the title of a failure.
  package func run(
    on component: String, against table: ResultTable, for rule: Property, file: StaticString = #filePath,
    line: Int = #line
  ) throws {
    let mismatches = try mismatches(with: table)
    guard let mismatch = mismatches.first(where: \.isUnsafe) ?? mismatches.first else { return }
    let steps = zip(1..., mismatch.path.calls).map { "(\($0)) \($1)" }
    // Only this sequence is evidence of where the bug is.
    ExecutionHistory.current?.restart()
    _ = mismatch.path.replay()
    var violation = Violation(
      mismatch.isUnsafe ? .safety(rule) : .convention(rule),
      """
      \(mismatch.path.start). The calls are: \
      \(steps.joined(separator: "; ")). Expected the last one to give \(mismatch.expected), but it gave \
      \(mismatch.actual).
      """, advice: "Compare each of these functions with its doc comment. An earlier call may have left a wrong state.",
      file: file, line: line)
    violation.checkTitle = "Every short sequence of calls to \(component) has the specified results"
    throw violation
  }

  /// Returns the wrong results, shortest sequence first. No sequence continues after a wrong result.
  package func mismatches(with table: ResultTable) throws -> [Mismatch] {
    // While a lab is unfinished, the start states may depend on an open hole.
    guard !PartialRun.hasReachedHole else { return [] }
    let (results, rows) = try table.contents(for: self)
    var queue = starts.enumerated().map { row, start in
      (visit: Visit(row: row, state: start.state), path: Path(start: start.text, replay: { start.state }))
    }
    var seen = Set(queue.map(\.visit))
    var expansions = [Int](repeating: 0, count: rows.count)
    var mismatches: [Mismatch] = []

    /// Makes a call, and returns the new state if the result is right.
    func perform(_ call: Call, on state: State, after path: Path, expecting cell: ResultTable.Cell) -> (State, Path)? {
      var state = state
      var path = path
      path.append(call)
      // This loop runs once. It makes the report show the calls if the last one traps.
      for calls in tracked([path]) {
        let expected = results[cell.result]
        let actual = call.run(&state)
        if PartialRun.hasReachedHole {
          Holes.forget()
          return nil
        }
        guard actual != expected else { return (state, path) }
        let isUnsafe = call.unsafe.contains { actual.contains($0) && !expected.contains($0) }
        mismatches.append(Mismatch(path: calls, expected: expected, actual: actual, isUnsafe: isUnsafe))
      }
      return nil
    }

    // Search breadth first. A row has the cells of the queries, followed by those of the calls.
    var head = 0
    while head < queue.count {
      let (visit, path) = queue[head]
      let row = rows[visit.row]
      let earlierMismatches = mismatches.count
      head += 1
      for case (let query, let cell?) in zip(queries, row) {
        _ = perform(query, on: visit.state, after: path, expecting: cell)
      }
      guard mismatches.count == earlierMismatches, path.calls.count < depth,
        expansions[visit.row] < Self.maxStatesPerRow
      else {
        continue
      }
      expansions[visit.row] += 1
      for case (let call, let cell?) in zip(calls, row.dropFirst(queries.count)) {
        guard let (state, path) = perform(call, on: visit.state, after: path, expecting: cell) else { continue }
        let next = Visit(row: visit.row + cell.offset, state: state)
        if seen.insert(next).inserted { queue.append((next, path)) }
      }
    }
    return mismatches
  }
}
