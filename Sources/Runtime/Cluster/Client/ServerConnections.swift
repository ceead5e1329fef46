import Bytes
import Vocabulary

/// A client's connections to the servers of a cluster, including the servers that those announce.
package final class ServerConnections {
  private var servers: [ServerID: Peer] = [:]
  let cluster: KnownCluster
  /// The latest introduction on each connection.
  private var introductions: [ServerID: ServerIntroduction] = [:]
  /// The servers that cannot be used until the client has chosen its cluster, with the addresses that they announced.
  private var undecided: [ServerID: [ServerAddress]] = [:]
  /// When the client stops waiting for silent servers to choose its cluster.
  private var choiceDeadline: MonotonicInstant?
  private var isChoiceDue = false
  private static let maxChoiceDelay = Duration.milliseconds(500)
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
  package init(to cluster: KnownCluster) {
    self.cluster = cluster
    addNewServers()
  }

  private func addNewServers() {
    guard servers.count < cluster.ids.count else { return }
    for id in cluster.ids where servers[id] == nil {
      if let address = cluster.addresses(of: id).first { add(id, at: address) }
    }
  }

  private func add(_ id: ServerID, at address: Address) {
    let greeting = PeerFrame.clientGreeting(ClientGreeting(cluster: cluster.name))
    servers[id] = Peer(id, at: address, password: cluster.password, from: .now) { greeting }
    servers[id]?.nextAddress = { [cluster] in cluster.address(of: id, after: $0) }
  }

  /// Replaces all connections, so that no response to an earlier request can arrive.
  package func reset() {
    for (id, server) in servers { add(id, at: server.address) }
    refusals = [:]
    latest = nil
    introductions = [:]
    undecided = [:]
    choiceDeadline = nil
    isChoiceDue = false
  }

  /// The servers whose addresses are known.
  package var ids: ServerSet { ServerSet(servers.keys) }

  /// Whether a server has accepted the client, and its connection is not known to be broken.
  package func isConnected(to id: ServerID) -> Bool { servers[id]?.hasAnswered == true && undecided[id] == nil }

  /// The servers for which `isConnected` holds.
  package var connected: ServerSet { ServerSet(servers.keys.filter(isConnected)) }

  /// Why a server rejected the client, if any did.
  package var refusal: String? { refusals.min { $0.key < $1.key }?.value }

  /// Whether every server has rejected the client, for example because of a wrong password.
  package var isRefusedByAll: Bool { refusals.count == servers.count }

  /// Whether a socket has yet to accept some of the bytes that were sent.
  package var hasBacklog: Bool { servers.values.contains { $0.hasBacklog } }

  /// The earliest time at which a connection needs attention even without input.
  package var deadline: MonotonicInstant? {
    // Other connections of the same client may have made the choice.
    if !undecided.isEmpty, cluster.identity != nil { return .now }
    return servers.values.reduce(isChoiceDue ? nil : choiceDeadline) { earlier($0, $1.deadline) }
  }

  /// Sends a frame to a connected server, without blocking.
  package func send(_ frame: PeerFrame, to id: ServerID) {
    if case .request(let request, _, _) = frame {
      if request.number != latest?.request.number {
        latest = (request, id)
        isRejectionConclusive = true
      }
      if request != latest?.request || id != latest?.server { isRejectionConclusive = false }
    }
    servers[id]?.send(frame)
    servers[id]?.flush(at: .now)
  }

  /// Opens the connections that are due, and adds all open ones to `sockets`.
  package func watch(_ sockets: inout WatchedSockets) {
    addNewServers()
    let now = MonotonicInstant.now
    for (id, server) in servers {
      if server.connect(at: now) == .started, id == latest?.server { latest?.server = nil }
      server.flush(at: now)
      if let (connection, wantsToWrite) = server.watched { sockets.add(connection.socket, toWrite: wantsToWrite) }
    }
  }

  /// Returns the frames that have arrived from the servers of the client's cluster.
  package func receive(_ sockets: WatchedSockets) -> [(frame: PeerFrame, from: ServerID)] {
    var frames: [(frame: PeerFrame, from: ServerID)] = []
    let now = MonotonicInstant.now
    for (id, server) in servers {
      var rejectionReason: String?
      do throws(Undecodable) {
        try server.receive(sockets, at: now) { frame in
          guard rejectionReason == nil else { return }
          refusals[id] = nil
          if case .server(let introduction)? = Notice(frame) { return rejectionReason = register(introduction, as: id) }
          observe(frame, from: id)
          if undecided[id] == nil { frames.append((frame, id)) }
        }
      } catch {
        refusals[id] = "the connection to \(server.address) failed: \(error)"
      }
      if let rejectionReason { reject(id, because: rejectionReason, at: now) }
      if !server.hasAnswered {
        introductions[id] = nil
        undecided[id] = nil
      }
    }
    chooseCluster(at: now)
    for (id, other) in introductions where other.server != id {
      guard let address = servers[id]?.address, cluster.hasMoved(id, from: address, nowUsedBy: other.server) else {
        continue
      }
      reject(id, because: "expected \(id), but reached \(other.server)", at: now)
    }
    addNewServers()
    return frames
  }

  private func observe(_ frame: PeerFrame, from id: ServerID) {
    switch frame {
    case .addresses(let addresses) where undecided[id] != nil: undecided[id] = addresses
    case .addresses(let addresses): cluster.learn(addresses, from: id)
    case .response(let response, _) where response.number == latest?.request.number:
      if case .redirected = response.answer { isRejectionConclusive = false }
      if response.answer == .busy { isRejectionConclusive = false }
    default: break
    }
  }

  // MARK: The cluster's identity

  /// Records a server's introduction, or returns why the server must be rejected.
  private func register(_ introduction: ServerIntroduction, as id: ServerID) -> String? {
    if let rejectionReason = cluster.rejectionReason(to: introduction) { return rejectionReason }
    let isInUse = introductions.updateValue(introduction, forKey: id) != nil && undecided.isEmpty
    // The client connected before the first election, and a call to this server may be in progress.
    if isInUse { cluster.chooseIdentity(among: introductions, awaiting: 0) }
    guard cluster.identity == nil, introduction.identity.isEstablished else {
      return cluster.rejectionReason(to: introduction)
    }
    undecided[id] = undecided[id] ?? []
    // A response that is dropped meanwhile could have shown that the request was accepted.
    if id == latest?.server { isRejectionConclusive = false }
    return nil
  }

  /// Chooses the cluster if possible, and then accepts or rejects the servers that were waiting for the choice.
  private func chooseCluster(at now: MonotonicInstant) {
    choiceDeadline = undecided.isEmpty ? nil : choiceDeadline ?? now + Self.maxChoiceDelay
    isChoiceDue = choiceDeadline.map { $0 <= now } ?? false
    guard !undecided.isEmpty else { return }
    let awaited = isChoiceDue ? 0 : servers.values.count { !$0.wasTried }
    cluster.chooseIdentity(among: introductions, awaiting: awaited)
    guard cluster.identity != nil else {
      if awaited == 0, cluster.localServer == nil { reportTie() }
      return
    }
    for (id, addresses) in undecided {
      if let rejectionReason = introductions[id].flatMap(cluster.rejectionReason) {
        reject(id, because: rejectionReason, at: now)
      } else {
        refusals[id] = nil
        cluster.learn(addresses, from: id)
      }
    }
    undecided = [:]
    choiceDeadline = nil
  }

  private func reportTie() {
    let ids = ServerSet(undecided.keys)
    let clusters = ids.compactMap { id in introductions[id].map { "\(id) to (\($0.identity))" } }
    for id in ids {
      refusals[id] =
        "the servers belong to different clusters named \(cluster.name.printable): "
        + "\(clusters.joined(separator: ", ")); list only the servers of one"
    }
  }

  private func reject(_ id: ServerID, because reason: String, at now: MonotonicInstant) {
    guard let server = servers[id] else { return }
    refusals[id] = "the connection to \(server.address) failed: \(reason)"
    introductions[id] = nil
    undecided[id] = nil
    server.reject(at: now)
  }
}
