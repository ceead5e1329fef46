import Linearizability

/// An event of a script: a history as a test writes it down.
enum Event<Model: SequentialModel>: Sendable {
  /// A client invokes an operation.
  case call(Int, Model.Input)
  /// A client's operation responds with an answer. Without an answer it has not taken effect and never will.
  case end(Int, Model.Output?)
  /// A client gives up. Its operation may take effect at any later time, or never.
  case lose(Int)
}

extension History {
  init(_ events: some Sequence<Event<Model>>) {
    self.init()
    var open: [Int: Int] = [:]
    for event in events {
      switch event {
      case .call(let client, let input): open[client] = call(input, by: client)
      case .end(let client, let output?): open.removeValue(forKey: client).map { finish($0, with: output) }
      case .end(let client, nil): open.removeValue(forKey: client).map { withdraw($0) }
      case .lose(let client): open[client] = nil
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
    if case .notLinearizable(let found) = check(history) { found } else { nil }
  }
}

extension History {
  /// The same history with one other answer.
  func answering(_ output: Model.Output, at index: Int) -> History {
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

/// A counter: a model whose answers say much about what has happened before, and which has no look-ahead.
struct CounterModel: SequentialModel {
  enum Input: Hashable, Sendable {
    case increase, read
  }

  var initial: Int { 0 }

  func answer(to input: Input, in state: Int) -> Int { input == .increase ? state + 1 : state }

  func state(after input: Input, answering output: Int?, in state: Int) -> Int? {
    let answer = answer(to: input, in: state)
    return output ?? answer == answer ? answer : nil
  }

  func isRead(_ input: Input, answering output: Int?) -> Bool { input == .read }

  func partition(of input: Input) -> Int { 0 }

  func describe(_ input: Input, answering output: Int?) -> String { "\(input) → \(output.map { "\($0)" } ?? "?")" }

  func describe(_ state: Int, for input: Input) -> String { "the counter is at \(state)" }
}

/// A history that no search decides if `count` is large: concurrent puts, of which gets see the first, the second, and
/// again the first. Any set of the others may have been linearized before.
func unordered(_ count: Int, under key: String, clients: Int = 0) -> [Event<KeyValueModel>] {
  let writers = (1...count).map { clients + $0 }
  let calls = writers.map { Event<KeyValueModel>.call($0, .put(key, "\($0)")) }
  let gets = [1, 2, 1].flatMap { writer in
    [Event<KeyValueModel>.call(clients, .get(key)), .end(clients, .value("\(clients + writer)"))]
  }
  return calls + gets + writers.map { .end($0, .done) }
}
