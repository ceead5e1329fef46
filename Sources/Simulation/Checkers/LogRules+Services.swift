import Simulator
import Vocabulary

/// Checks servers that contain their own state machine.
extension LogRules {
  /// Comparing states is more expensive than all other checks, so it happens only at every eighth entry. A difference
  /// normally persists until then.
  private static var interval: UInt64 { 8 }

  /// Returns whether to compare the server's state after this step.
  func comparesState(after step: Step) -> Bool {
    let applied = applied[step.server.number - 1]
    return applied.number % Self.interval == 0 && applied > .zero && step.effects.contains { $0.changesState }
  }

  /// Rule 5: state machines that have applied the same entries have the same state.
  mutating func check(
    _ state: (last: Index, data: [UInt8]), after step: Step, decoding decode: (([UInt8]) -> ReplicaState?)?
  ) throws(Violation) {
    let applied = applied[step.server.number - 1]
    let (last, data) = state
    try require(
      last == applied, .safety(.stateMachineSafety),
      """
      Expected \(step.server)'s state machine to have applied all entries through index \(applied), but its snapshot \
      reports index \(last).
      """)
    guard let (expected, owner) = states[applied] else {
      states[applied] = (data, step.server)
      return
    }
    guard !expected[...].hasSameBytes(as: data[...]) else { return }
    let difference = decode?(expected).flatMap { first in decode?(data).flatMap { first.firstDifference(from: $0) } }
    // The same bytes in another order suggest equal states, serialized in the order of a hash table.
    let check: Check =
      expected.sorted() == data.sorted() ? .convention(.stateMachineSafety) : .safety(.stateMachineSafety)
    guard conventions.enforces(check) else { return }
    // A server that has restarted is compared with its own earlier state.
    let other = owner == step.server ? "\(owner) before its restart" : "\(owner)"
    let start = max(0, zip(expected, data).prefix { $0 == $1 }.count - 20)
    var violation =
      if let (name, first, second) = difference, first != second {
        Violation(
          check, "After applying index \(applied), \(name) is \(second) on \(step.server), but \(first) on \(other).",
          advice: """
            Does it depend on how entries are batched, on a clock or on hash order? Does a snapshot restore all of it?
            """)
      } else {
        Violation(
          check, "The serialized state machines of \(other) and \(step.server) differ after index \(applied).",
          advice: "Does it depend on a clock, a random number or hash order? Does a snapshot restore all of its state?",
          drawing: "\(owner): \(expected.excerpt(from: start))\n\(step.server): \(data.excerpt(from: start))")
      }
    violation.origin = "the replicated state and its encoding, since both servers applied the same entries"
    throw violation
  }
}

extension [UInt8] {
  /// Up to 60 bytes as text. Those that are not printable are shown in hexadecimal.
  fileprivate func excerpt(from start: Int) -> String {
    let text = dropFirst(start).prefix(60).map { byte in
      (0x20..<0x7F).contains(byte) ? String(Unicode.Scalar(byte)) : "<\(String(byte, radix: 16))>"
    }
    return (start > 0 ? "…" : "") + text.joined() + (count > start + 60 ? "…" : "")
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
