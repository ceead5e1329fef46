import Linearizability
import Simulator

/// Generates short random histories. Most outputs are correct, so many histories are nearly linearizable.
struct HistoryGenerator<Model: SequentialModel> {
  let model: Model
  var random: Random
  let randomInput: (inout Random) -> Model.Input
  /// Returns the correct output in a state.
  let answer: (Model.Input, Model.State) -> Model.Output
  /// Returns a random output, which is usually wrong.
  let randomOutput: (Model.Input, inout Random) -> Model.Output

  mutating func events(operations: Int) -> [Event<Model>] {
    var events: [Event<Model>] = []
    var invocationCount = 0
    var state = model.initial
    var pending: [Int: Model.Input] = [:]
    var clients = Array(0..<(2 + Int(random.below(3))))
    while invocationCount < operations || !pending.isEmpty {
      let index = Int(random.below(UInt64(clients.count)))
      if let input = pending.removeValue(forKey: clients[index]) {
        events.append(outcome(of: input, for: clients[index], in: &state))
        // A client that never gets its response is replaced by a new one.
        if case .lose = events.last { clients[index] += 10 }
      } else if invocationCount < operations {
        let input = randomInput(&random)
        pending[clients[index]] = input
        events.append(.call(clients[index], input))
        invocationCount += 1
      }
    }
    return events
  }

  private mutating func outcome(of input: Model.Input, for client: Int, in state: inout Model.State) -> Event<Model> {
    // A nil output withdraws the operation, which then has no effect.
    if random.chance(0.05) { return .end(client, nil) }
    let output = random.chance(0.8) ? answer(input, state) : randomOutput(input, &random)
    if random.chance(0.85), let next = model.state(after: input, answering: nil, in: state) { state = next }
    return random.chance(0.15) ? .lose(client) : .end(client, output)
  }
}
