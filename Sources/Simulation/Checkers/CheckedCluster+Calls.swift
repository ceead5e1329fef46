import Linearizability
import Simulator
import Vocabulary

/// Clients of the service.
extension CheckedCluster where Server: Service {
  /// Adds clients to the network under the next free identifiers: C1, C2 and so on.
  public mutating func add(_ clients: [Server.Client]) {
    simulation.add(clients)
  }

  /// The identifiers of the added clients.
  public var clients: [ClientID] { simulation.clients.ids }

  /// Returns a client, or nil if the test scripts it.
  public func client(_ id: ClientID) -> Server.Client? { simulation.client(id) }

  /// All calls so far, in the order in which they began.
  public var calls: [Call] { simulation.clients.calls }

  /// Starts a call on a client and returns its index in `calls`. The call makes progress as simulated time advances.
  @discardableResult
  public mutating func call(_ command: [UInt8], by client: ClientID) -> Int {
    simulation.call(command, by: client)
    return calls.count - 1
  }

  /// Sets the workload that generates commands for idle clients. Nil stops it.
  public mutating func setWorkload(_ workload: Workload?) {
    simulation.setWorkload(workload)
  }

  /// Runs until the given calls (by default, all calls) have completed.
  ///
  /// - Throws: `Property.callsComplete` if that takes longer than `limit`.
  public mutating func awaitEnd(of indices: [Int]? = nil, within limit: Duration = .seconds(10)) throws(Violation) {
    // A scripted client does not retry, so its read may never end.
    let indices = (indices ?? Array(calls.indices)).filter { client(calls[$0].client) != nil }
    let isDone = try run(
      until: { cluster in indices.allSatisfy { cluster.calls[$0].outcome != nil } }, within: limit)
    let pending = indices.filter { calls[$0].outcome == nil }.prefix(3).map { "\(calls[$0].client)'s call \($0 + 1)" }
    try require(
      isDone, .progress(.callsComplete),
      """
      Expected all calls to complete within \(limit) of simulated time, but some are still pending: \
      \(pending.joined(separator: ", ")). \(summary(of: running)).
      """)
  }

  /// Converts the calls to a history for the linearizability checker. `input` and `output` decode commands and results.
  ///
  /// Calls with a missing or unknown outcome may have been executed, so they stay pending. Refused calls are withdrawn.
  public func history<Model: SequentialModel>(
    of model: Model.Type = Model.self, input: ([UInt8]) -> Model.Input, output: ([UInt8]) -> Model.Output
  ) -> History<Model> {
    history(including: { _ in true }, input: input, output: output)
  }

  /// Converts only the calls whose commands `isIncluded` accepts, for a service whose model does not cover them all.
  public func history<Model: SequentialModel>(
    of model: Model.Type = Model.self, including isIncluded: ([UInt8]) -> Bool, input: ([UInt8]) -> Model.Input,
    output: ([UInt8]) -> Model.Output
  ) -> History<Model> {
    simulation.clients.history(including: { isIncluded($0.command) }, input: input, output: output)
  }

  /// Throws unless the history is linearizable. An inconclusive check also fails.
  public func expectLinearizable<Model: SequentialModel>(
    _ history: History<Model>, _ model: Model, bounds: Bounds = Bounds(steps: 3_000_000)
  ) throws(Violation) {
    try expectLinearizable(history, model, including: { _ in true }, bounds: bounds)
  }

  /// Checks a history that `history(of:including:input:output:)` returned for the same `isIncluded`.
  public func expectLinearizable<Model: SequentialModel>(
    _ history: History<Model>, _ model: Model, including isIncluded: ([UInt8]) -> Bool,
    bounds: Bounds = Bounds(steps: 3_000_000)
  ) throws(Violation) {
    try simulation.clients.expectLinearizable(history, model, including: { isIncluded($0.command) }, bounds: bounds)
  }
}
