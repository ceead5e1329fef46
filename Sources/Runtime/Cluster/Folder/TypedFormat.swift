import Bytes

/// The parts of a `RaftNode`'s storage format that the host needs without having the service's types.
package enum TypedFormat {
  /// The beginning of a snapshot in any version of the format.
  package static let snapshotSignature = "RaftApp"
  /// The beginning of an entry that no client submitted.
  package static let controlSignature = "RaftCtl1"
  /// The first byte of each kind of command.
  package static let commandsTag: UInt8 = 0xC1
  package static let queriesTag: UInt8 = 0xD1
  package static let minPositionTag: UInt8 = 0xC2

  /// The command after which no command has a lower position than `position`.
  static func command(minPosition position: Int) -> [UInt8] {
    var bytes = [minPositionTag]
    bytes.append(number: Int64(position))
    return bytes
  }

  /// The service's calls in a command, or nil if the command is not in this format.
  static func calls(in command: [UInt8]) -> [[UInt8]]? {
    if command.first == minPositionTag, command.count == 9 { return [] }
    return command.first == commandsTag ? try? Batch(decoding: Array(command.dropFirst())).items : nil
  }

  /// Whether a call is a JSON literal, or text within JSON's delimiters.
  static func resemblesJSON(_ call: [UInt8]) -> Bool {
    guard let first = call.first, let last = call.last, let text = String(validating: call, as: UTF8.self) else {
      return false
    }
    return ["{}", "[]", "\"\""].contains { $0.utf8.elementsEqual([first, last]) }
      || ["true", "false", "null"].contains(text) || Double(text) != nil
  }
}
