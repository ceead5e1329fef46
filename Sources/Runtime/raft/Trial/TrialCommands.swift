import Cluster
import Console
import Foundation

/// Orders to the servers of a trial, as an administrator gives them: one after the other, and each again until it is
/// carried out.
///
/// Meanwhile the trial goes on. It carries the messages of the servers, so it cannot wait for them.
struct TrialCommands {
  private struct AdminCommand {
    let words: String
    /// The servers that can be asked, by their ports.
    let ports: [UInt16]
  }

  private var waiting: [AdminCommand] = []
  private var connection: Connection?
  private var nextAttempt = MonotonicInstant.now

  /// A server that does not reply may be stopped, or cut off.
  private static let patience = Duration.seconds(2)

  /// Whether all orders are carried out.
  var areDone: Bool { waiting.isEmpty }

  /// Gives an order to one of some servers.
  mutating func add(_ words: String, to ports: [UInt16]) { waiting.append(AdminCommand(words: words, ports: ports)) }

  /// Forgets the orders that are not carried out yet.
  mutating func drop() { (waiting, connection) = ([], nil) }

  func watch(_ sockets: inout WatchedSockets) {
    if let connection { sockets.add(connection.socket, toWrite: connection.backlog > 0) }
  }

  mutating func advance() {
    guard let order = waiting.first else { return }
    if let connection {
      connection.flush()
      connection.receive(limit: 1 << 16)
      if let end = connection.input.firstIndex(of: 0x0A) {
        let reply = String(decoding: connection.input[..<end], as: UTF8.self)
        // The change may have been made by an order of which the reply was lost.
        if !reply.hasPrefix("-") || reply.contains("nothing would change") { waiting.removeFirst() }
        self.connection = nil
      } else if !connection.isOpen {
        self.connection = nil
      }
    }
    guard nextAttempt <= .now, let port = order.ports.randomElement() else { return }
    nextAttempt = .now + (connection == nil ? .milliseconds(100) : Self.patience)
    let place = try? Address(host: "127.0.0.1", port: port).resolved()
    connection = place.flatMap { Socket.connecting(to: $0) }.map { Connection($0) }
    connection?.send(Array("RAFT \(order.words)\r\n".utf8))
  }
}
