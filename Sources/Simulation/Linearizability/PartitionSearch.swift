/// Searches one partition, or a whole unsplit history, for a linearization. It translates between the model's types and
/// the integers that `Search` uses.
struct PartitionSearch<Model: SequentialModel> {
  private let states: StateTable<Model>
  private var search: Search

  /// Creates a search over these operations, which must be in invocation order.
  init(_ operations: [History<Model>.Operation], of model: Model, _ options: CheckOptions) {
    let (numbered, kinds) = NumberedOperations.numbering(operations, of: model)
    states = StateTable(model, kinds)
    search = Search(
      numbered, states.transitions, stepsBeforeLookahead: options.stepsBeforeLookahead ?? 200 + 2 * operations.count)
  }

  /// Continues the search until it finishes or has taken `limit` steps in total.
  mutating func run(through limit: Int, within bounds: Bounds) -> Search.Outcome {
    search.run(through: limit, within: bounds)
  }

  /// Returns the deepest dead end found within `limit` steps. The history must not be linearizable.
  mutating func deadEnd(through limit: Int) -> Search.DeadEnd {
    _ = search.run(through: limit, within: Bounds())
    return search.deadEnd()
  }

  /// The total number of steps taken.
  var steps: Int { search.steps }

  /// The search's memory usage in bytes.
  var size: Int { search.size }

  /// Returns the model's state at a dead end.
  func state(at deadEnd: Search.DeadEnd) -> Model.State { states[deadEnd.state] }
}
