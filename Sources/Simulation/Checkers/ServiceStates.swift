import Simulator
import Vocabulary

/// Checks that servers that contain their own state machines have the same state after the same entries.
struct ServiceStates: Sendable {
  /// The first state that was seen at each index, and its server.
  private var states: [Index: (data: [UInt8], owner: ServerID)] = [:]

  mutating func compare(
    _ state: (last: Index, data: [UInt8]), of id: ServerID, decoding decode: (([UInt8]) -> ReplicaState?)?,
    conventions: Conventions
  ) throws(Violation) {
    let (applied, data) = state
    guard let (expected, owner) = states[applied] else { return states[applied] = (data, id) }
    guard !expected[...].hasSameBytes(as: data[...]) else { return }
    // The same bytes in another order suggest equal states, serialized in the order of a hash table.
    let check: Check =
      expected.sorted() == data.sorted() ? .convention(.stateMachineSafety) : .safety(.stateMachineSafety)
    guard conventions.enforces(check) else { return }
    let difference = decode?(expected).flatMap { first in decode?(data).flatMap { first.firstDifference(from: $0) } }
    // A server that has restarted is compared with its own earlier state.
    let other = owner == id ? "\(owner) before its restart" : "\(owner)"
    let start = max(0, zip(expected, data).prefix { $0 == $1 }.count - 20)
    throw
      if let (name, first, second) = difference, first != second
    {
      Violation(
        check, "After applying index \(applied), \(name) is \(second) on \(id), but \(first) on \(other).",
        advice: """
          Does the state depend on how entries are batched, on a clock or on hash order? Does a snapshot restore it?
          """)
    } else {
      Violation(
        check, "The serialized state machines of \(other) and \(id) differ after index \(applied).",
        advice: "Does the state depend on a clock, a random number or hash order? Does a snapshot restore all of it?",
        drawing: "\(owner): \(expected.excerpt(from: start))\n\(id): \(data.excerpt(from: start))")
    }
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

extension Step {
  /// Whether the server applied an entry or restored a snapshot.
  var changesState: Bool {
    effects.contains { effect in
      switch effect {
      case .apply, .restore: true
      default: false
      }
    }
  }
}
