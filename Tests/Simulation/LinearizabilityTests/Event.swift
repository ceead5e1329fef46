import Linearizability

/// An event of a hand-written history. The `Int` in each case is the client's number.
enum Event<Model: SequentialModel>: Sendable {
  /// A client invokes an operation.
  case call(Int, Model.Input)
  /// A client's operation returns an output. A nil output withdraws the operation: it has not taken effect and never
  /// will.
  case end(Int, Model.Output?)
  /// A client stops waiting for its operation, which is then lost: it may take effect at any later time, or never.
  case lose(Int)
}

extension History {
  init(_ events: some Sequence<Event<Model>>) {
    self.init()
    var pending: [Int: Int] = [:]
    for event in events {
      switch event {
      case .call(let client, let input): pending[client] = call(input, by: client)
      case .end(let client, let output?): pending.removeValue(forKey: client).map { finish($0, with: output) }
      case .end(let client, nil): pending.removeValue(forKey: client).map { withdraw($0) }
      case .lose(let client): pending[client] = nil
      }
    }
  }
}

extension LinearizabilityChecker {
  /// Whether a history is linearizable; nil if that is not known.
  func isLinearizable(_ history: History<Model>) -> Bool? {
    switch check(history) {
    case .linearizable: true
    case .notLinearizable: false
    case .unknown: nil
    }
  }

  /// The counterexample, if a history is not linearizable.
  func counterexample(in history: History<Model>) -> Counterexample<Model>? {
    if case .notLinearizable(let counterexample) = check(history) { counterexample } else { nil }
  }
}

extension History {
  /// Returns this history with a different output for the operation at `index`.
  func replacingOutput(with output: Model.Output, at index: Int) -> History {
    var events = operations.indices.map { (time: operations[$0].invocation, index: $0, output: Model.Output?.none) }
    for (index, operation) in operations.enumerated() {
      if let end = operation.response { events.append((end, index, operation.output)) }
    }
    var history = History()
    for event in events.sorted(by: { $0.time < $1.time }) {
      if let answer = event.output {
        history.finish(event.index, with: event.index == index ? output : answer)
      } else {
        _ = history.call(operations[event.index].input, by: operations[event.index].client)
      }
    }
    return history
  }
}

/// Returns a history that exhausts the search if `count` is large. It has `count` concurrent puts, of which gets see
/// the first, the second, and the first again. Refuting that means trying every subset of the other puts.
func intractableEvents(writers count: Int, key: String, firstClient: Int = 0) -> [Event<KeyValueModel>] {
  let writers = (1...count).map { firstClient + $0 }
  let calls = writers.map { Event<KeyValueModel>.call($0, .put(key, "\($0)")) }
  let gets = [1, 2, 1].flatMap { writer in
    [Event<KeyValueModel>.call(firstClient, .get(key)), .end(firstClient, .value("\(firstClient + writer)"))]
  }
  return calls + gets + writers.map { .end($0, .done) }
}
