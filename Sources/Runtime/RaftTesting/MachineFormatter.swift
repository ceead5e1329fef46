import Reads

/// How to show the calls, results and states of the state machine under test.
struct MachineFormatter<Machine: ReadableMachine> {
  typealias Labels = (String, String)

  var call: ([UInt8]) -> String = text
  var result: ([UInt8], _ call: [UInt8]) -> String = { result, _ in text(of: result) }
  /// The user's own value in a state machine.
  var state: (Machine) -> Any = { $0 }
  /// The number of bytes in a snapshot before the user's own.
  var headerSize = 0

  /// Whether all properties of two states are equal, including those that snapshots omit.
  func haveEqualProperties(_ one: Machine, _ other: Machine) -> Bool { describe(state(one)) == describe(state(other)) }

  /// Shows the first few places in which two states differ.
  func differences(_ one: Machine, _ other: Machine, labels: Labels) -> CheckFailure.Evidence {
    Difference.all(between: state(one), state(other)).prefix(4).flatMap { $0.evidence(labels) }
  }

  /// Shows two results of a call.
  func differences(_ one: [UInt8], _ other: [UInt8], of call: [UInt8], labels: Labels) -> CheckFailure.Evidence {
    Difference(path: "result", values: (result(one, call), result(other, call))).evidence(labels)
  }

  /// Shows two snapshots.
  func differences(snapshots one: [UInt8], _ other: [UInt8], labels: Labels) -> CheckFailure.Evidence {
    let one = Array(one.dropFirst(headerSize))
    let other = Array(other.dropFirst(headerSize))
    return Difference(path: "snapshot", values: (text(of: one), text(of: other))).evidence(labels)
  }
}

/// Bytes as text if they are printable, and as numbers otherwise.
private func text(of bytes: [UInt8]) -> String {
  let isPrintable = bytes.allSatisfy { $0 >= 0x20 } && !bytes.isEmpty
  return (isPrintable ? String(validating: bytes, as: UTF8.self) : nil) ?? "\(bytes)"
}
