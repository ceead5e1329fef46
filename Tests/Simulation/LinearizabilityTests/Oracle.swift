import Linearizability

/// A brute-force linearizability checker that tries every order. It is slow, but simple enough to be trusted.
struct Oracle<Model: SequentialModel> {
  let model: Model

  /// Returns whether the prefix of the events up to `time` is linearizable.
  func isLinearizable(_ events: [Event<Model>], until time: Int = .max) -> Bool {
    let operations = TimedOperations(events).operations.filter { $0.call <= time }.map { operation in
      var truncated = operation
      if operation.end > time {
        truncated.end = .max
        truncated.output = nil
      }
      return truncated
    }
    return isLinearizable(operations[...], after: model.initial)
  }

  /// The end of the shortest prefix that has no linearization.
  func firstViolationTime(in events: [Event<Model>]) -> Int? {
    let ends = TimedOperations(events).operations.map(\.end).filter { $0 < .max }.sorted()
    return ends.first { !isLinearizable(events, until: $0) }
  }

  private func isLinearizable(
    _ remaining: ArraySlice<TimedOperations<Model>.Operation>, after state: Model.State
  ) -> Bool {
    guard let firstResponseTime = remaining.map(\.end).min(), firstResponseTime < .max else { return true }
    return remaining.indices.contains { index in
      // An operation that is invoked after another has responded cannot precede it.
      guard remaining[index].call < firstResponseTime,
        let next = model.state(after: remaining[index].input, answering: remaining[index].output, in: state)
      else { return false }
      return isLinearizable(remaining[..<index] + remaining[(index + 1)...], after: next)
    }
  }
}

/// The operations in a list of events, with the times of their invocations and responses, counted as a history counts
/// them. Withdrawn operations, which end without an output and have no effect, are left out.
struct TimedOperations<Model: SequentialModel> {
  struct Operation {
    let input: Model.Input
    let call: Int
    var output: Model.Output?
    var end = Int.max
  }

  private(set) var operations: [Operation] = []

  init(_ events: [Event<Model>]) {
    var time = 0
    var pending: [Int: Int] = [:]
    var withdrawn: Set<Int> = []
    for event in events {
      switch event {
      case .call(let client, let input):
        pending[client] = operations.count
        operations.append(Operation(input: input, call: time))
        time += 1
      case .end(let client, let output?):
        guard let index = pending[client] else { break }
        operations[index].output = output
        operations[index].end = time
        time += 1
      case .end(let client, nil):
        if let index = pending[client] { withdrawn.insert(index) }
      case .lose: break
      }
    }
    operations = operations.indices.filter { !withdrawn.contains($0) }.map { operations[$0] }
  }
}
