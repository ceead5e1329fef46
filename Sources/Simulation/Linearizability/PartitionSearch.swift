/// The search for a linearization of one partition, or of a whole history that is not split: `Search`, which works on
/// numbers, in terms of the model.
struct PartitionSearch<Model: SequentialModel> {
  private let states: StateTable<Model>
  private var search: Search

  /// A search among these operations, which are in the order of their invocations.
  init(_ operations: [History<Model>.Operation], of model: Model, _ options: CheckOptions) {
    let (numbered, kinds) = NumberedOperations.numbering(operations, of: model)
    states = StateTable(model, kinds)
    search = Search(
      numbered, states.transitions, stepsBeforeLookahead: options.stepsBeforeLookahead ?? 200 + 2 * operations.count)
  }

  /// Searches on, until it has taken `limit` steps since it began.
  mutating func run(through limit: Int, within bounds: Bounds) -> Search.Outcome {
    search.run(through: limit, within: bounds)
  }

  /// The dead end that is farthest on after `limit` steps. There must be no linearization.
  mutating func deadEnd(through limit: Int) -> Search.DeadEnd {
    _ = search.run(through: limit, within: Bounds())
    return search.deadEnd()
  }

  /// How many steps it has taken since it began.
  var steps: Int { search.steps }

  /// How many bytes of memory it takes.
  var size: Int { search.size }

  /// The state at a dead end.
  func state(at deadEnd: Search.DeadEnd) -> Model.State { states[deadEnd.state] }
}
