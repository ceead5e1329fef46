/// The operations of a counterexample to draw: the most recent ones and those that cause the failure.
struct Excerpt<Model: SequentialModel> {
  let found: Counterexample<Model>
  /// The operations, as indices in `found.operations`.
  let shown: [Int]
  /// The one-based position of each operation in the partial linearization.
  let numbers: [Int: Int]
  /// The rank of each drawn invocation and response time. Only their order matters, not the distances between them.
  private let ranks: [Int: Int]

  /// Selects at most `count` operations.
  init(of found: Counterexample<Model>, last count: Int, including included: Set<Int> = []) {
    self.found = found
    let needed = included.union([found.responding, found.stuck])
    let others = found.operations.indices.filter { !needed.contains($0) }.suffix(max(0, count - needed.count))
    shown = (Array(needed) + others).sorted()
    numbers = Dictionary(uniqueKeysWithValues: zip(found.order, 1...))
    let moments = shown.flatMap { index in
      [found.operations[index].invocation, found.operations[index].response ?? found.moment]
    }
    ranks = Dictionary(uniqueKeysWithValues: zip(Set(moments).sorted(), 0...))
  }

  /// The number of omitted operations.
  var omitted: Int { found.operations.count - shown.count }

  /// The number of drawn invocations and responses.
  var moments: Int { ranks.count }

  /// Returns the ranks of an operation's invocation and response. A pending operation extends to the end.
  func span(of index: Int) -> (start: Int, end: Int) {
    let operation = found.operations[index]
    return (ranks[operation.invocation] ?? 0, ranks[operation.response ?? found.moment] ?? moments)
  }

  /// Returns an operation's label: its position in the linearization, or a cross if its output is impossible.
  func mark(of index: Int) -> String? { index == found.responding ? "✗" : numbers[index].map { "\($0)" } }
}
