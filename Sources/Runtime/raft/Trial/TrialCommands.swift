import Cluster
import Console
import Foundation
import Vocabulary

/// A queue of admin commands for the servers of a trial. Each command is retried until it succeeds.
///
/// The queue never blocks, because the same thread relays the traffic between the servers.
struct TrialCommands {
  private struct AdminCommand {
    let text: String
    /// The Redis ports of the servers that can execute the command.
    let ports: [UInt16]
  }

  private var queue: [AdminCommand] = []
  private var connection: Connection?
  private var nextAttempt = MonotonicInstant.now

  /// The timeout for a reply. The server may be paused or partitioned.
  private static let timeout = Duration.seconds(2)

  /// Whether all commands have completed.
  var isEmpty: Bool { queue.isEmpty }

  /// Queues a command for any one of the given servers.
  mutating func add(_ text: String, to ports: [UInt16]) { queue.append(AdminCommand(text: text, ports: ports)) }

  /// Discards the pending commands.
  mutating func removeAll() {
    queue = []
    connection = nil
  }

  func watch(_ sockets: inout WatchedSockets) {
    if let connection { sockets.add(connection.socket, toWrite: connection.backlog > 0) }
  }

  /// Reads the reply to the first command, if it has arrived, and starts the next attempt when one is due.
  mutating func advance() {
    if let connection {
      connection.flush()
      connection.receive(limit: 1 << 16)
      if let end = connection.input.firstIndex(of: 0x0A) {
        let reply = String(decoding: connection.input[..<end], as: UTF8.self)
        // An error starts with "-". "Unchanged" means that an earlier attempt succeeded without a reply.
        if !reply.hasPrefix("-") || reply.contains("\(ChangeAnswer.Refusal.unchanged)") { queue.removeFirst() }
        self.connection = nil
      } else if !connection.isOpen {
        self.connection = nil
      }
    }
    guard nextAttempt <= .now, let command = queue.first, let port = command.ports.randomElement() else { return }
    nextAttempt = .now + (connection == nil ? .milliseconds(100) : Self.timeout)
    let socketAddress = try? Address(host: "127.0.0.1", port: port).resolved()
    connection = socketAddress.flatMap { Socket.connecting(to: $0) }.map { Connection($0) }
    connection?.send(Array("RAFT \(command.text)\r\n".utf8))
  }
}
