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

  /// The former name of `setWorkload(_:)`.
  @available(*, deprecated, renamed: "setWorkload(_:)")
  public mutating func setPlan(_ plan: Workload?) { setWorkload(plan) }

  /// Runs until the given calls (by default, all calls) have completed.
  ///
  /// - Throws: `Property.callsComplete` if that takes longer than `limit`.
  public mutating func awaitEnd(of places: [Int]? = nil, within limit: Duration = .seconds(10)) throws(Violation) {
    let places = places ?? Array(calls.indices)
    let isDone = try run(
      until: { cluster in places.allSatisfy { cluster.calls[$0].outcome != nil } }, within: limit)
    let open = places.filter { calls[$0].outcome == nil }.prefix(3).map { "\(calls[$0].client)'s call \($0 + 1)" }
    try require(
      isDone, .progress(.callsComplete),
      """
      Expected all calls to complete within \(limit) of simulated time, but some are still pending: \
      \(open.joined(separator: ", ")). \(summary(of: running)).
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
    var history = History<Model>()
    var operations: [Int: Int] = [:]
    for moment in moments(including: isIncluded) {
      switch moment {
      case .began(let place):
        operations[place] = history.call(input(calls[place].command), by: calls[place].client.number)
      case .ended(let place):
        guard let operation = operations[place] else { continue }
        switch calls[place].outcome {
        case .done(let result): history.finish(operation, with: output(result))
        case .refused: history.withdraw(operation)
        case .unknown, nil: break
        }
      }
    }
    return history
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
    switch LinearizabilityChecker(model, bounds: bounds).check(history) {
    case .linearizable: break
    case .unknown(let reason):
      throw Violation(
        .progress(.coverage), "The checker could not decide whether the calls are linearizable: \(reason).",
        advice: "Calls without a result make the check expensive. Find out why so many calls get no response.")
    case .notLinearizable(let found):
      throw Violation(
        .safety(.linearizability), "\(found)", drawing: found.timeline(last: 16),
        at: end(of: found, including: isIncluded))
    }
  }

  /// Returns when the offending call ended. The history's logical clock ticks when a call begins or returns a result.
  private func end<Model: SequentialModel>(of found: Counterexample<Model>, including isIncluded: ([UInt8]) -> Bool)
    -> Instant?
  {
    let ticks = moments(including: isIncluded).filter { moment in
      guard case .ended(let place) = moment else { return true }
      guard case .done = calls[place].outcome else { return false }
      return true
    }
    guard case .ended(let place)? = ticks.dropFirst(found.moment).first else { return nil }
    return calls[place].end
  }

  private func moments(including isIncluded: ([UInt8]) -> Bool) -> [CallMoment] {
    simulation.clients.moments.filter { moment in
      switch moment {
      case .began(let place), .ended(let place): isIncluded(calls[place].command)
      }
    }
  }
}
