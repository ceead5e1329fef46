/// The operations of a counterexample to draw: the most recent ones and those that cause the failure.
struct Excerpt<Model: SequentialModel> {
  let counterexample: Counterexample<Model>
  /// The operations, as indices in `counterexample.operations`.
  let shown: [Int]
  /// The one-based position of each operation in the partial linearization.
  let numbers: [Int: Int]
  /// The rank of each drawn invocation and response time. Only their order matters, not the distances between them.
  private let ranks: [Int: Int]

  /// Selects at most `count` operations.
  init(of counterexample: Counterexample<Model>, last count: Int, including included: Set<Int> = []) {
    self.counterexample = counterexample
    let needed = included.union([counterexample.responding, counterexample.stuck])
    let others = counterexample.operations.indices.filter { !needed.contains($0) }.suffix(max(0, count - needed.count))
    shown = (Array(needed) + others).sorted()
    numbers = Dictionary(uniqueKeysWithValues: zip(counterexample.order, 1...))
    let times = shown.flatMap { index in
      [counterexample.operations[index].invocation, counterexample.operations[index].response ?? counterexample.moment]
    }
    ranks = Dictionary(uniqueKeysWithValues: zip(Set(times).sorted(), 0...))
  }

  /// The number of omitted operations.
  var omitted: Int { counterexample.operations.count - shown.count }

  /// The number of drawn invocations and responses.
  var eventCount: Int { ranks.count }

  /// Returns the ranks of an operation's invocation and response. A pending operation extends to the end.
  func span(of index: Int) -> (start: Int, end: Int) {
    let operation = counterexample.operations[index]
    return (ranks[operation.invocation] ?? 0, ranks[operation.response ?? counterexample.moment] ?? eventCount)
  }

  /// Returns an operation's label: its position in the linearization, or a cross if its output is impossible.
  func mark(of index: Int) -> String? { index == counterexample.responding ? "✗" : numbers[index].map { "\($0)" } }
}
