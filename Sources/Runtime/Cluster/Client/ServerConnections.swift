import Bytes
import Vocabulary

/// A client's connections to the servers of a cluster, including the servers that those announce.
package final class ServerConnections {
  private var servers: [ServerID: Peer] = [:]
  private let cluster: String
  private let password: Password?
  /// The latest connection error for each server. It is cleared when the server accepts the client.
  private var refusals: [ServerID: String] = [:]

  /// The latest request, and the server on whose current connection it was first sent.
  private var latest: (request: Request, server: ServerID?)?
  /// Whether a rejection of the latest request proves that no copy of it was executed.
  ///
  /// That holds if identical copies were all sent on one connection, and no redirect or `busy` came before the
  /// rejection. A connection preserves order, so the server rejected the first copy, and therefore the others too.
  package private(set) var isRejectionConclusive = false

  /// Prepares the connections. `watch` opens them.
  package init(to addresses: [ServerID: Address], in cluster: String, password: Password?) {
    (self.cluster, self.password) = (cluster, password)
    for (id, address) in addresses { add(id, at: address) }
  }

  private func add(_ id: ServerID, at address: Address) {
    let greeting = PeerFrame.clientGreeting(ClientGreeting(cluster: cluster))
    servers[id] = Peer(id, at: address, password: password, from: .now) { greeting }
  }

  /// Replaces all connections, so that no response to an earlier request can arrive.
  package func reset() {
    for (id, server) in servers { add(id, at: server.address) }
    (refusals, latest) = ([:], nil)
  }

  /// The addresses that were given or announced.
  package var addresses: [ServerID: Address] { servers.mapValues(\.address) }

  /// The servers whose addresses are known.
  package var ids: ServerSet { ServerSet(servers.keys) }

  /// Whether a server has accepted the client, and its connection is not known to be broken.
  package func isConnected(to id: ServerID) -> Bool { servers[id]?.hasAnswered == true }

  /// Why a server rejected the client, if any did.
  package var refusal: String? { refusals.min { $0.key < $1.key }?.value }

  /// Whether every server has rejected the client, for example because of a wrong password.
  package var isRefusedByAll: Bool { refusals.count == servers.count }

  /// Whether a socket has yet to accept some of the bytes that were sent.
  package var hasBacklog: Bool { servers.values.contains { $0.hasBacklog } }

  /// The earliest time at which a connection needs attention even without input.
  package var deadline: MonotonicInstant? { servers.values.reduce(nil) { earlier($0, $1.deadline) } }

  /// Sends a frame to a connected server, without blocking.
  package func send(_ frame: PeerFrame, to id: ServerID) {
    if case .request(let request, _, _) = frame {
      if request.number != latest?.request.number { (latest, isRejectionConclusive) = ((request, id), true) }
      if request != latest?.request || id != latest?.server { isRejectionConclusive = false }
    }
    servers[id]?.send(frame)
    servers[id]?.flush(at: .now)
  }

  /// Opens the connections that are due, and adds all open ones to `sockets`.
  package func watch(_ sockets: inout WatchedSockets) {
    let now = MonotonicInstant.now
    for (id, server) in servers {
      if server.connect(at: now) == .begun, id == latest?.server { latest?.server = nil }
      server.flush(at: now)
      if let (connection, wantsToWrite) = server.watched { sockets.add(connection.socket, toWrite: wantsToWrite) }
    }
  }

  /// Returns the frames that have arrived.
  package func receive(_ sockets: WatchedSockets) -> [(frame: PeerFrame, from: ServerID)] {
    var frames: [(frame: PeerFrame, from: ServerID)] = []
    let now = MonotonicInstant.now
    for (id, server) in servers {
      do throws(Undecodable) {
        try server.receive(sockets, at: now) { frame in
          refusals[id] = nil
          frames.append((frame, id))
        }
      } catch {
        refusals[id] = "the connection to \(server.address) failed: \(error)"
      }
    }
    for (frame, _) in frames { observe(frame) }
    return frames
  }

  private func observe(_ frame: PeerFrame) {
    switch frame {
    case .addresses(let addresses):
      for other in addresses where servers[other.id] == nil {
        if let address = try? Address(other.address) { add(other.id, at: address) }
      }
    case .response(let response, _) where response.number == latest?.request.number:
      if case .redirected = response.answer { isRejectionConclusive = false }
      if response.answer == .busy { isRejectionConclusive = false }
    default: break
    }
  }
}
