import Foundation
import KeyValue

@testable import Cluster

/// A non-blocking Redis client. It returns a bulk string as its contents, and any other reply as its line, such as
/// "+OK" or ":1". An array is its header followed by its elements.
final class RedisTestClient {
  private let connection: Connection
  private var replies: [String] = []

  init(_ connection: Connection) { self.connection = connection }

  /// Whether the server has closed the connection.
  var isClosed: Bool { !connection.isOpen }

  /// Queues an inline command, which the next poll flushes.
  func send(_ command: String) {
    connection.send(Array("\(command)\r\n".utf8))
  }

  /// Half-closes the connection, which signals that no more commands follow.
  func endInput() {
    connection.flush()
    shutdown(connection.socket.descriptor, Int32(SHUT_WR))
  }

  func sendWithoutReading(_ command: String, times: Int) {
    connection.send(Array(String(repeating: command + "\r\n", count: times).utf8))
    connection.flush()
  }

  /// Flushes pending commands, reads what has arrived, and returns the number of replies that can be taken.
  func pollReplyCount() -> Int {
    let bufferedBytes = connection.input.count
    connection.flush()
    connection.receive(limit: 2 * StoreCommand.maxValueLength)
    // Rescanning a large incomplete reply is slow, and would make a wait for it take far longer than its timeout.
    guard connection.input.count > bufferedBytes else { return replies.count }
    while let end = connection.input.firstIndex(of: 0x0A) {
      let line = String(decoding: connection.input[..<end], as: UTF8.self).replacing("\r", with: "")
      if line.hasPrefix("$"), line != "$-1" {
        let rest = connection.input[(end + 1)...]
        guard let valueEnd = rest.dropFirst(Int(line.dropFirst()) ?? 0).firstIndex(of: 0x0A) else { break }
        replies.append(String(decoding: rest[..<valueEnd].dropLast(), as: UTF8.self))
        connection.consume(valueEnd + 1 - connection.input.startIndex)
      } else {
        replies.append(line)
        connection.consume(end + 1 - connection.input.startIndex)
      }
    }
    return replies.count
  }

  func takeReply() -> String { replies.removeFirst() }

  func takeReplies() -> [String] {
    defer { replies = [] }
    return replies
  }
}

extension String {
  /// Encodes a command as an array in RESP, the Redis protocol. Unlike an inline command, it can have empty or long
  /// arguments.
  static func respArray(_ arguments: String...) -> String {
    "*\(arguments.count)\r\n" + arguments.map { "$\($0.utf8.count)\r\n\($0)" }.joined(separator: "\r\n")
  }
}
