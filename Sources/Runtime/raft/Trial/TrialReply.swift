import Cluster
import Linearizability

/// Parses the replies that a trial receives in RESP, the Redis protocol.
///
/// A bulk string is represented as `=` followed by its contents. Any other reply is represented as its line, such as
/// `+OK`, `:1` or `-ERR …`.
enum TrialReply {
  /// The reply for a missing value, or for a conditional write that did not take effect.
  private static let null = "$-1"
  private static let bulkPrefix = "="

  /// The representation of a bulk string.
  static func bulkString(_ contents: String) -> String { bulkPrefix + contents }

  /// Removes the first reply from a connection's input. Returns nil if it has not arrived completely.
  static func take(from connection: Connection) -> String? {
    guard let lineEnd = connection.input.firstIndex(of: UInt8(ascii: "\n")) else { return nil }
    let line = String(decoding: connection.input[..<lineEnd], as: UTF8.self).filter { !$0.isNewline }
    let lineLength = lineEnd + 1 - connection.input.startIndex
    guard line.hasPrefix("$"), let length = Int(line.dropFirst()), length >= 0 else {
      connection.consume(lineLength)
      return line
    }
    // The contents of a bulk string are followed by "\r\n".
    let body = connection.input[(lineEnd + 1)...]
    guard body.count >= length + 2 else { return nil }
    let contents = String(decoding: body.prefix(length), as: UTF8.self)
    connection.consume(lineLength + length + 2)
    return bulkString(contents)
  }

  /// The operation's output according to a reply, or nil if the operation cannot have that reply.
  static func output(of reply: String, for input: KeyValueModel.Input) -> KeyValueModel.Output? {
    switch input {
    case .get where reply == null: .value(nil)
    case .get: reply.hasPrefix(bulkPrefix) ? .value(String(reply.dropFirst())) : nil
    case .put: reply == "+OK" ? .done : nil
    case .append, .delete: reply.hasPrefix(":") ? .done : nil
    case .compareAndSwap where reply == null: .swapped(false)
    case .compareAndSwap: reply == "+OK" ? .swapped(true) : nil
    }
  }
}
