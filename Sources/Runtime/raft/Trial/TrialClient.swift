import Cluster
import Linearizability

/// A client that makes sequential calls to a random server and records them in a history.
final class TrialClient {
  /// An operation as the history records it, and the Redis command that performs it.
  typealias Operation = (input: KeyValueModel.Input, command: String)

  /// The number of calls that returned a result.
  private(set) var completedCalls = 0
  private let ports: [UInt16]
  private var connection: Connection?
  /// The pending call: its position in the history and its input.
  private var pending: (operation: Int, input: KeyValueModel.Input)?
  /// Whether the pending call has been written to the socket completely.
  private var isSent = false
  /// The client's number in the history. It changes after a call without a result, because that call may still execute.
  private var number: Int
  /// The amount by which `number` changes. It exceeds the number of clients, so that numbers stay unique.
  private static let numberStride = 1000

  init(_ number: Int, ports: [UInt16]) {
    self.number = number
    self.ports = ports
  }

  var isIdle: Bool { if case nil = pending { true } else { false } }

  func watch(_ sockets: inout WatchedSockets) {
    if let connection { sockets.add(connection.socket, toWrite: connection.backlog > 0) }
  }

  /// Sends a call, unless one is pending.
  func call(_ operation: Operation, in history: inout History<KeyValueModel>) throws(ClusterFailure) {
    guard isIdle else { return }
    if connection?.isOpen != true {
      let address = Address(host: "127.0.0.1", port: ports.randomElement() ?? 0)
      connection = Socket.connecting(to: try address.resolved()).map { Connection($0) }
    }
    pending = (history.call(operation.input, by: number), operation.input)
    connection?.send(Array("\(operation.command)\r\n".utf8))
    isSent = false
    flush()
  }

  private func flush() {
    guard let connection else { return }
    connection.flush()
    if connection.isOpen, connection.backlog == 0 { isSent = true }
  }

  /// Reads the reply, if it has arrived.
  func advance(in history: inout History<KeyValueModel>) throws(ClusterFailure) {
    guard let pending else { return }
    guard let connection else { return withdraw(from: &history) }
    flush()
    connection.receive(limit: 1 << 20)
    if let reply = TrialReply.take(from: connection) {
      if reply.hasPrefix("-UNKNOWN") { return abandonCall() }
      if reply == "-ERR \(StoreFailure.noLeader)" || reply.hasPrefix("-OOM") { return withdraw(from: &history) }
      guard let output = TrialReply.output(of: reply, for: pending.input) else {
        throw ClusterFailure("unexpected reply \"\(reply)\" to \(pending.input)")
      }
      history.finish(pending.operation, with: output)
      self.pending = nil
      completedCalls += 1
    } else if !connection.isOpen {
      if isSent { abandonCall() } else { withdraw(from: &history) }
    }
  }

  /// Removes a call that will never execute. Left in the history without a result, it could mask a lost write.
  private func withdraw(from history: inout History<KeyValueModel>) {
    if let pending { history.withdraw(pending.operation) }
    pending = nil
  }

  /// Abandons a call whose outcome is unknown.
  private func abandonCall() {
    number += Self.numberStride
    pending = nil
    connection = nil
  }
}
