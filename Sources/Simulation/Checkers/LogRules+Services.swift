import Simulator
import Vocabulary

/// What must hold of servers that hold their state machine themselves.
extension LogRules {
  /// Comparing states costs more than all other checks. So they are compared after every eighth entry: a difference
  /// does not go away.
  private static var interval: UInt64 { 8 }

  /// Whether the state is compared after a step.
  func comparesState(after step: Step) -> Bool {
    let applied = applied[step.server.number - 1]
    return applied.number % Self.interval == 0 && applied > .zero && step.effects.contains { $0.changesState }
  }

  /// Rule 5: after the same entries all state machines are the same.
  mutating func check(_ state: (last: Index, data: [UInt8]), after step: Step) throws(Violation) {
    let applied = applied[step.server.number - 1]
    let (last, data) = state
    try require(
      last == applied, .stateMachineSafety,
      """
      Expected \(step.server)'s state machine to have applied all entries through index \(applied), but its snapshot \
      reports index \(last).
      """)
    guard let (expected, owner) = states[applied] else {
      states[applied] = (data, step.server)
      return
    }
    try require(
      expected[...].hasSameBytes(as: data[...]), .stateMachineSafety,
      "The state machines of \(owner) and \(step.server) differ after index \(applied).")
  }
}

extension Effect {
  fileprivate var changesState: Bool {
    switch self {
    case .apply, .restore: true
    default: false
    }
  }
}
