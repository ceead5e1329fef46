/// Whether each token of a function ran, as far as the coverage counters can tell.
///
/// The compiler gives a counter to some blocks, and derives all other counts from those. It overlooks some branches,
/// so a derived count can be wrong. Each rule below invalidates the marks that depend on one such branch.
/// `CodeMarkTests` compares the result with the true paths.
struct CodeMarks {
  enum Mark { case ran, skipped, unknown }

  private typealias Statement = ControlFlow.Statement

  private let flow: ControlFlow
  private var marks: [Mark]

  private var tokens: [Token] { flow.tokens }

  /// - Parameter skipped: the tokens whose count is zero.
  init(for flow: ControlFlow, skipped: [Range<Int>]) {
    self.flow = flow
    marks = Array(repeating: .ran, count: flow.tokens.count)
    for range in skipped { set(range, to: .skipped) }
    // The other rules take blocks that ran as evidence, so the loops come first.
    for statement in flow.statements {
      if tokens[statement.keyword] == "for" { checkFilter(of: statement) }
      if tokens[statement.keyword] == "repeat" { checkRepeat(statement) }
    }
    for statement in flow.statements {
      switch tokens[statement.keyword] {
      case "if", "while", "guard": checkConditions(of: statement)
      case "switch": checkLabels(of: statement)
      case "catch": if mark(of: statement) != .ran { markUnknown(flow.filter(of: statement)) }
      case "func": set(statement.keyword..<statement.block.lowerBound, to: mark(of: statement))
      default: break
      }
    }
    for chain in flow.optionalChains { markUnknownIfRan(chain) }
  }

  /// Returns the runs of consecutive tokens that have a mark.
  func ranges(marked mark: Mark) -> [Range<Int>] { Array(marks.indices(of: mark).ranges) }

  // MARK: Rules

  /// The counter of a loop's body includes the elements that its pattern or its `where` clause rejects.
  private mutating func checkFilter(of loop: Statement) {
    let (filter, hasPattern) = (flow.filter(of: loop), tokens[loop.keyword + 1] == "case")
    guard mark(of: loop) != .skipped else { return set(filter, to: .skipped) }
    guard hasPattern || !filter.isEmpty else { return }
    if hasPattern { markUnknownIfRan(filter) }
    if hasTernary(filter) { markUnknown(filter) }
    if derived(in: loop.block.dropFirst()).contains(where: changesCount) { markUnknown(after: loop) }
    marks[loop.block.lowerBound] = .unknown
    markUnknownIfRan(loop.block.dropFirst())
  }

  /// What follows a `repeat` loop is miscounted if the loop ends early.
  private mutating func checkRepeat(_ loop: Statement) {
    if mark(of: loop) != .skipped, loop.block.contains(where: changesCount) {
      markUnknown(after: loop)
    }
  }

  /// Unless all conditions of a list held, only the first is known to have been tested.
  private mutating func checkConditions(of statement: Statement) {
    if tokens[statement.keyword - 1] == "else" { checkAlternative(statement) }
    let isGuard = tokens[statement.keyword] == "guard"
    let conditions = statement.keyword + 1..<statement.block.lowerBound - (isGuard ? 1 : 0)
    if tokens[statement.keyword] == "while", hasTernary(conditions) { markUnknown(conditions) }
    guard let comma = statement.header.first(where: { tokens[$0] == "," }) else { return }
    let rest = conditions.suffix(from: comma + 1)
    guard marks[conditions.lowerBound] != .skipped else { return set(rest, to: .skipped) }
    let hasHeld = isGuard ? mark(of: statement) == .skipped || hasPassed(statement) : mark(of: statement) == .ran
    if !hasHeld || hasTernary(rest) { markUnknownIfRan(rest) }
  }

  /// The pattern of an `else if` has the count of the first `if`. Only the branches from there on tell if it ran.
  private mutating func checkAlternative(_ statement: Statement) {
    guard ["let", "var", "case"].contains(tokens[statement.keyword + 1].text) else { return }
    let rest = Array(sequence(first: statement, next: flow.alternative))
    let end = rest[rest.count - 1].block.upperBound
    let branches = rest.map(mark) + [tokens[end...].first?.text == "else" ? marks[end + 1] : .unknown]
    let header = statement.keyword..<statement.block.lowerBound
    if branches.allSatisfy({ $0 == .skipped }) {
      set(header, to: .skipped)
    } else if !branches.contains(.ran) || hasTernary(header) {
      markUnknownIfRan(header)
    }
  }

  /// A case's `where` clause may have been tested if a later case ran. It need not be if the case has several patterns,
  /// or if an earlier case falls through.
  private mutating func checkLabels(of statement: Statement) {
    let labels = flow.labels(of: statement)
    for (place, label) in labels.enumerated() {
      guard let start = label.first(where: { tokens[$0] == "where" }) else { continue }
      let clause = start..<flow.end(of: label[label.count - 1])
      let hasBypass =
        label.contains { tokens[$0] == "," }
        || tokens[statement.block.lowerBound..<start].contains { $0 == "fallthrough" }
      let isPassed = labels[(place + 1)...].contains { marks[$0[0]] != .skipped }
      if hasBypass { markUnknownIfRan(clause) }
      if isPassed && marks[label[0]] == .skipped || hasTernary(clause) { markUnknown(clause) }
    }
  }

  // MARK: Evidence

  private func mark(of statement: Statement) -> Mark { marks[statement.block.lowerBound] }

  private func hasPassed(_ statement: Statement) -> Bool {
    guard let next = tokens[statement.block.upperBound...].firstIndex(where: { $0 != ";" }) else { return false }
    return marks[next] == .ran && !["}", "case", "default", "func"].contains(tokens[next].text)
  }

  /// Whether the count after a token's statement can differ from the count before it.
  private func changesCount(_ index: Int) -> Bool {
    ["return", "throw", "try", "break", "continue", "switch", "do"].contains(tokens[index].text)
  }

  /// The count of a ternary's last operand is a difference, so it is wrong wherever the count around it is.
  private func hasTernary(_ range: Range<Int>) -> Bool { tokens[range].contains { $0.isInfix && $0 == "?" } }

  /// Returns the tokens of a range that are outside any block with a counter of its own.
  private func derived(in range: Range<Int>) -> [Int] {
    var (indices, index) = ([Int](), range.lowerBound)
    while index < range.upperBound {
      let isCounted =
        tokens[index] == "{"
        && (!["else", "do", "defer"].contains(tokens[index - 1].text)
          || flow.statements.contains { $0.block.lowerBound == index })
      if !isCounted { indices.append(index) }
      index = isCounted ? flow.end(of: index) : index + 1
    }
    return indices
  }

  // MARK: Marks

  private mutating func set(_ range: Range<Int>, to mark: Mark) { for index in range { marks[index] = mark } }

  /// Invalidates the marks of code whose counts may be too high.
  private mutating func markUnknownIfRan(_ range: Range<Int>) {
    for index in derived(in: range) where marks[index] == .ran { marks[index] = .unknown }
  }

  /// The code after a loop includes the conditions of the `while` loops around it.
  private mutating func markUnknown(after loop: Statement) {
    markUnknown(loop.block.upperBound..<marks.count)
    for outer in flow.statements where tokens[outer.keyword] == "while" && outer.block.contains(loop.keyword) {
      markUnknown(outer.keyword..<outer.block.lowerBound)
    }
  }

  /// Invalidates the marks of code whose counts may be too high or too low.
  private mutating func markUnknown(_ range: Range<Int>) { for index in derived(in: range) { marks[index] = .unknown } }
}
