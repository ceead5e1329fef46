/// Finds the shortest non-linearizable prefix of a non-linearizable history.
///
/// Every extension of such a prefix is also non-linearizable, so binary search applies.
struct ShortestPrefix<Model: SequentialModel> {
  private let operations: [History<Model>.Operation]
  private let model: Model
  private let options: CheckOptions
  /// The step limit of each search.
  private let limit: Int
  /// The completed operations in response order. Each response ends a candidate prefix.
  private let responses: [Int]

  init(of operations: [History<Model>.Operation], by model: Model, _ options: CheckOptions, _ limit: Int) {
    self.operations = operations
    self.model = model
    self.options = options
    self.limit = limit
    responses = operations.indicesByResponse()
  }

  /// Finds the shortest prefix, using the dead end of a search over all operations to narrow the range.
  ///
  /// The path to the dead end linearizes every operation that responds before it, even when constrained by later
  /// outputs. A prefix is less constrained, because its pending operations may have any output. The shortest prefix
  /// therefore ends no earlier than the dead end's response, and no later than the decisive response.
  func counterexample(
    _ deadEnd: Search.DeadEnd, after search: PartitionSearch<Model>
  ) -> Counterexample<Model> {
    var low = responses.firstIndex(of: deadEnd.responding) ?? 0
    let decisive = responses.firstIndex(of: deadEnd.decisive) ?? responses.count - 1
    var found = (end: decisive, deadEnd: deadEnd, state: search.state(at: deadEnd))
    var isShortest = true
    // The answer is usually close to the lower bound, so start with small strides.
    var stride = 0
    while low < found.end {
      let middle = min(low + stride, (low + found.end) / 2)
      var search = PartitionSearch(prefix(through: middle), of: model, options)
      switch search.run(through: limit, within: options.bounds.withoutDeadline) {
      case .impossible(let deadEnd):
        found = (middle, deadEnd, search.state(at: deadEnd))
        stride = responses.count
      case .linearizable:
        low = middle + 1
        stride = stride * 2 + 1
      case .undecided:
        isShortest = false
        low = found.end
      }
    }
    return counterexample(through: found.end, found.deadEnd, found.state, isShortest: isShortest)
  }

  /// Builds the counterexample that ends at a response. It retries without look-ahead, because that search may get
  /// deeper and produce a more informative dead end.
  private func counterexample(
    through end: Int, _ deadEnd: Search.DeadEnd, _ state: Model.State, isShortest: Bool
  ) -> Counterexample<Model> {
    let operations = prefix(through: end)
    var deadEnd = deadEnd
    var state = state
    if deadEnd.wasPruned {
      var search = PartitionSearch(operations, of: model, options.withoutLookahead)
      let farther = search.deadEnd(through: 4 * operations.count)
      if farther.order.count > deadEnd.order.count {
        deadEnd = farther
        state = search.state(at: farther)
      }
    }
    return Counterexample(
      operations, responding: responses[end], deadEnd, in: state, isShortest: isShortest, model)
  }

  private func prefix(through end: Int) -> [History<Model>.Operation] {
    operations.historyPrefix(through: operations[responses[end]].response ?? .max)
  }
}
