import Linearizability
import Simulator

/// Decides by trying all orders, one after another: too slow for many operations, and simple enough to be trusted.
struct Oracle<Model: SequentialModel> {
  let model: Model

  /// Whether the events have a linearization, or their prefix up to `time`.
  func isLinearizable(_ events: [Event<Model>], until time: Int = .max) -> Bool {
    let operations = TimedOperations(events).operations.filter { $0.call <= time }.map { operation in
      var known = operation
      if operation.end > time { (known.end, known.output) = (.max, nil) }
      return known
    }
    return isLinearizable(operations[...], after: model.initial)
  }

  /// The end of the shortest prefix that has no linearization.
  func firstViolationTime(in events: [Event<Model>]) -> Int? {
    let ends = TimedOperations(events).operations.map(\.end).filter { $0 < .max }.sorted()
    return ends.first { !isLinearizable(events, until: $0) }
  }

  private func isLinearizable(_ rest: ArraySlice<TimedOperations<Model>.Operation>, after state: Model.State) -> Bool {
    guard let deadline = rest.map(\.end).min(), deadline < .max else { return true }
    return rest.indices.contains { index in
      // An operation that is invoked after another has responded cannot precede it.
      guard rest[index].call < deadline,
        let next = model.state(after: rest[index].input, answering: rest[index].output, in: state)
      else { return false }
      return isLinearizable(rest[..<index] + rest[(index + 1)...], after: next)
    }
  }
}

/// The operations of a script with the times of their invocations and responses, counted as a history counts them.
/// Withdrawn operations are left out.
struct TimedOperations<Model: SequentialModel> {
  struct Operation {
    let input: Model.Input
    let call: Int
    var output: Model.Output?
    var end = Int.max
  }

  private(set) var operations: [Operation] = []

  init(_ events: [Event<Model>]) {
    var (time, open, withdrawn) = (0, [Int: Int](), Set<Int>())
    for event in events {
      switch event {
      case .call(let client, let input):
        open[client] = operations.count
        operations.append(Operation(input: input, call: time))
        time += 1
      case .end(let client, let output?):
        guard let index = open[client] else { break }
        (operations[index].output, operations[index].end) = (output, time)
        time += 1
      case .end(let client, nil): open[client].map { _ = withdrawn.insert($0) }
      case .lose: break
      }
    }
    operations = operations.indices.filter { !withdrawn.contains($0) }.map { operations[$0] }
  }
}

/// Draws scripts of a few operations. Most answers are right, so that many histories are nearly linearizable.
struct ScriptGenerator<Model: SequentialModel> {
  let model: Model
  var random: Random
  let randomInput: (inout Random) -> Model.Input
  let answer: (Model.Input, Model.State) -> Model.Output
  /// An answer that does not depend on the state.
  let randomOutput: (Model.Input, inout Random) -> Model.Output

  mutating func script(operations: Int) -> [Event<Model>] {
    var (events, invoked, state) = ([Event<Model>](), 0, model.initial)
    var open: [Int: Model.Input] = [:]
    var clients = Array(0..<(2 + Int(random.below(3))))
    while invoked < operations || !open.isEmpty {
      let index = Int(random.below(UInt64(clients.count)))
      if let input = open.removeValue(forKey: clients[index]) {
        events.append(outcome(of: input, for: clients[index], in: &state))
        if case .lose = events.last { clients[index] += 10 }
      } else if invoked < operations {
        let input = randomInput(&random)
        open[clients[index]] = input
        events.append(.call(clients[index], input))
        invoked += 1
      }
    }
    return events
  }

  private mutating func outcome(of input: Model.Input, for client: Int, in state: inout Model.State) -> Event<Model> {
    if random.chance(0.05) { return .end(client, nil) }
    let output = random.chance(0.8) ? answer(input, state) : randomOutput(input, &random)
    if random.chance(0.85), let next = model.state(after: input, answering: nil, in: state) { state = next }
    return random.chance(0.15) ? .lose(client) : .end(client, output)
  }
}
