/// Looks for the shortest prefix of a history that has no linearization, in a history that has none.
///
/// A longer prefix has none either. So bisection finds the shortest.
struct ShortestPrefix<Model: SequentialModel> {
  private let operations: [History<Model>.Operation]
  private let model: Model
  private let options: CheckOptions
  /// How many steps each search may take.
  private let limit: Int
  /// The operations that respond, in the order of their responses. A prefix ends at each response.
  private let responses: [Int]

  init(of operations: [History<Model>.Operation], by model: Model, _ options: CheckOptions, _ limit: Int) {
    self.operations = operations
    self.model = model
    self.options = options
    self.limit = limit
    responses = operations.indicesByResponse()
  }

  /// A search among all operations has ended at this dead end, which tells where to begin.
  ///
  /// The way to the dead end linearizes all that responds before it, even with the answers that come later. So the
  /// shortest prefix ends at the dead end's response or later: operations that are pending in a prefix may have any
  /// answer. At the decisive response it ends at the latest.
  func counterexample(
    _ deadEnd: Search.DeadEnd, after search: PartitionSearch<Model>
  ) -> Counterexample<Model> {
    var low = responses.firstIndex(of: deadEnd.responding) ?? 0
    let decisive = responses.firstIndex(of: deadEnd.decisive) ?? responses.count - 1
    var found = (end: decisive, deadEnd: deadEnd, state: search.state(at: deadEnd))
    var isShortest = true
    // Most of the time it is not far. So the first steps are short.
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

  /// The counterexample that ends at a response. A search without look-ahead may get farther before it is stuck, and
  /// that shows more.
  private func counterexample(
    through end: Int, _ deadEnd: Search.DeadEnd, _ state: Model.State, isShortest: Bool
  ) -> Counterexample<Model> {
    let operations = prefix(through: end)
    var (deadEnd, state) = (deadEnd, state)
    if deadEnd.isLookedAhead {
      var search = PartitionSearch(operations, of: model, options.withoutLookahead)
      let farther = search.deadEnd(through: 4 * operations.count)
      if farther.order.count > deadEnd.order.count { (deadEnd, state) = (farther, search.state(at: farther)) }
    }
    return Counterexample(
      operations, responding: responses[end], deadEnd, in: state, isShortest: isShortest, model)
  }

  private func prefix(through end: Int) -> [History<Model>.Operation] {
    operations.historyPrefix(through: operations[responses[end]].response ?? .max)
  }
}
