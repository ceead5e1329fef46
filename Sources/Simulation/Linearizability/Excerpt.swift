/// The operations of a counterexample that are drawn: the last ones, and those that it is about.
struct Excerpt<Model: SequentialModel> {
  let found: Counterexample<Model>
  /// The operations, as indices in `found.operations`.
  let shown: [Int]
  /// For each operation of the order its place in it, from 1 on.
  let numbers: [Int: Int]
  /// The moments of the invocations and responses that are drawn, in order. The distances between them have no meaning.
  private let ranks: [Int: Int]

  /// At most `count` operations.
  init(of found: Counterexample<Model>, last count: Int) {
    self.found = found
    let needed = Set([found.responding, found.stuck])
    let others = found.operations.indices.filter { !needed.contains($0) }.suffix(max(0, count - needed.count))
    shown = (Array(needed) + others).sorted()
    numbers = Dictionary(uniqueKeysWithValues: zip(found.order, 1...))
    let moments = shown.flatMap { index in
      [found.operations[index].invocation, found.operations[index].response ?? found.moment]
    }
    ranks = Dictionary(uniqueKeysWithValues: zip(Set(moments).sorted(), 0...))
  }

  /// How many operations are left out.
  var omitted: Int { found.operations.count - shown.count }

  /// How many invocations and responses are drawn.
  var moments: Int { ranks.count }

  /// The invocation and the response of an operation, or the end, by their places among those that are drawn.
  func span(of index: Int) -> (start: Int, end: Int) {
    let operation = found.operations[index]
    return (ranks[operation.invocation] ?? 0, ranks[operation.response ?? found.moment] ?? moments)
  }

  /// The mark beside an operation: its place in the order, or a cross if its answer cannot be explained.
  func mark(of index: Int) -> String? { index == found.responding ? "✗" : numbers[index].map { "\($0)" } }
}
