import Linearizability

/// A counter. Its outputs constrain the order of operations strongly, and it does not implement `canReach`, with which
/// the checker prunes its search.
struct CounterModel: SequentialModel {
  enum Input: Hashable, Sendable {
    case increment, read
  }

  var initial: Int { 0 }

  /// The output of an operation, which is also the next state.
  func answer(to input: Input, in state: Int) -> Int { input == .increment ? state + 1 : state }

  func state(after input: Input, answering output: Int?, in state: Int) -> Int? {
    let answer = answer(to: input, in: state)
    return output == nil || output == answer ? answer : nil
  }

  func isRead(_ input: Input, answering output: Int?) -> Bool { input == .read }

  /// All operations are checked together, because none is independent of the others.
  func partition(of input: Input) -> Int { 0 }

  func describe(_ input: Input, answering output: Int?) -> String { "\(input) → \(output.map { "\($0)" } ?? "?")" }

  func describe(_ state: Int, for input: Input) -> String { "the counter is at \(state)" }
}
