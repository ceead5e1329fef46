import Linearizability
import Simulator

/// Generates linearizable histories for testing a checker. It simulates clients of a service that executes each
/// operation atomically between its invocation and its response.
public struct SimulatedClients<Model: SequentialModel>: Sendable {
  /// An operation in progress.
  private struct Call {
    let operation: Int
    let input: Model.Input
    var output: Model.Output?
  }

  private let model: Model
  private let answer: @Sendable (Model.Input, Model.State) -> Model.Output
  private let draw: @Sendable (inout Random) -> Model.Input
  private let losing: Double
  private var random: Random

  private var state: Model.State
  private var history = History<Model>()
  /// Each client's operation in progress.
  private var calls: [Call?]
  /// The number under which each client appears in the history.
  private var clientIDs: [Int]
  private var nextClientID: Int
  /// Abandoned operations that may still take effect.
  private var abandoned: [Model.Input] = []

  /// Creates clients whose history is determined by the seed.
  ///
  /// - Parameters:
  ///   - losing: the probability that a client abandons an operation. The client then continues under a new number.
  ///   - answer: computes the service's output for an input and a state.
  ///   - draw: generates the input of a client's next operation.
  public init(
    of model: Model, count: Int, seed: UInt64, losing: Double = 0,
    answer: @escaping @Sendable (Model.Input, Model.State) -> Model.Output,
    draw: @escaping @Sendable (inout Random) -> Model.Input
  ) {
    self.model = model
    self.answer = answer
    self.draw = draw
    self.losing = losing
    random = Random(seed: seed)
    state = model.initial
    calls = Array(repeating: nil, count: count)
    clientIDs = Array(0..<count)
    nextClientID = count
  }

  /// Runs until the history has this many operations, and returns it. Unfinished operations stay pending.
  public mutating func history(of operations: Int) -> History<Model> {
    while history.operations.count < operations { step() }
    return history
  }

  private mutating func step() {
    let client = Int(random.below(UInt64(calls.count)))
    if let call = calls[client] {
      if random.chance(losing) { abandon(call, of: client) } else { advance(with: call, of: client) }
    } else {
      let input = draw(&random)
      calls[client] = Call(operation: history.call(input, by: clientIDs[client]), input: input)
    }
    if random.chance(losing), !abandoned.isEmpty {
      _ = perform(abandoned.remove(at: Int(random.below(UInt64(abandoned.count)))))
    }
  }

  private mutating func advance(with call: Call, of client: Int) {
    if let output = call.output {
      history.finish(call.operation, with: output)
      calls[client] = nil
    } else {
      let output = perform(call.input)
      calls[client]?.output = output
    }
  }

  private mutating func abandon(_ call: Call, of client: Int) {
    if call.output == nil { abandoned.append(call.input) }
    calls[client] = nil
    clientIDs[client] = nextClientID
    nextClientID += 1
  }

  private mutating func perform(_ input: Model.Input) -> Model.Output {
    let output = answer(input, state)
    if let next = model.state(after: input, answering: nil, in: state) { state = next }
    return output
  }
}
