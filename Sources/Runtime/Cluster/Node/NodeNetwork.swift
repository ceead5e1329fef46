import Bytes
import Vocabulary

/// A process's connections to its peers and to `ClusterClient`s.
///
/// A request is sent on a connection that its sender opened, and the reply returns on the same connection. TCP can then
/// piggyback its acknowledgments on data packets.
final class NodeNetwork {
  /// An inbound connection.
  private struct InboundConnection {
    let connection: Connection
    let acceptedAt: MonotonicInstant
    var handshake: Handshake
    /// The process at the other end, once it has been admitted.
    var sender: Sender?
    var lastInput: MonotonicInstant?
    var nextAcknowledgment: MonotonicInstant?

    /// Tells an admitted sender that its bytes are arriving (see `Peer`). A server may stall for an election timeout.
    mutating func acknowledgeInput(at now: MonotonicInstant, _ election: ElectionSettings) {
      guard sender != nil, nextAcknowledgment ?? now <= now else { return }
      nextAcknowledgment = now + Peer.probeInterval / 2
      Notice.alive(tolerance: Int(election.timeout.upperBound.components.seconds)).frame().send(on: connection)
    }

    var isServer: Bool { if case .server? = sender { true } else { false } }

    var maxFrameLength: Int {
      switch sender {
      case .server?: PeerFrame.maxLength
      case .client?: PeerFrame.maxRequestLength
      case nil: PeerFrame.maxGreetingLength
      }
    }
  }

  private enum Sender {
    case server(ServerID)
    /// A client, with the ID that this process assigned to its connection.
    case client(ClientID)

    var name: String {
      switch self {
      case .server(let id): "\(id)"
      case .client: "a client"
      }
    }
  }

  private let configuration: NodeConfiguration
  private let registry: PeerRegistry
  private let log: (String) -> Void
  /// Whether the state machine's commands are batches.
  private let takesBatches: Bool
  private let memory: ClientMemory
  let listener: Socket
  private(set) var peers: [ServerID: Peer] = [:]
  private var inbound: [InboundConnection] = []
  /// The admitted inbound connections, by sender.
  private var servers: [ServerID: Connection] = [:]
  private var clients: [ClientID: Connection] = [:]
  /// The address that each peer advertised on the latest connection to it, and on the latest connection from it.
  private var advertised: (outbound: [ServerID: String], inbound: [ServerID: String]) = ([:], [:])
  /// The servers whose addresses are known, including this one.
  private(set) var known: ServerSet
  /// The servers for which a failure to connect has been logged.
  private var unknownHosts = ServerSet()
  private var rejecting = ServerSet()
  /// When part of a frame last arrived from each server.
  private(set) var partialFrames: [ServerID: MonotonicInstant] = [:]
  /// The number of connections closed because of invalid or rejected input.
  private(set) var refusals = 0
  /// When each rejection was last logged. The peer retries every second, so the log lines are rate-limited.
  private var loggedRefusals: [String: MonotonicInstant] = [:]

  private static let maxInboundConnections = DescriptorBudget.current.inboundConnections
  /// Backpressure: a connection with this many bytes of unsent replies is not read.
  private static let maxBacklog = 1 << 22

  /// Starts listening on the server port.
  init(
    _ configuration: NodeConfiguration, _ registry: PeerRegistry, takesBatches: Bool = true,
    memory: ClientMemory = ClientMemory(), log: @escaping (String) -> Void
  ) throws(ClusterFailure) {
    self.takesBatches = takesBatches
    self.memory = memory
    self.configuration = configuration
    self.registry = registry
    self.log = log
    known = [configuration.id]
    guard let address = configuration.listeningAddress else {
      throw ClusterFailure("\(configuration.id) has no address")
    }
    listener = try Socket.listening(at: address)
    for (id, address) in registry.record.addresses where id != configuration.id { addPeer(id, at: address) }
  }

  private func addPeer(_ id: ServerID, at address: Address) {
    known.insert(id)
    peers[id] = Peer(id, at: address, password: configuration.password, from: configuration.now()) { [registry] in
      .greeting(registry.greeting(for: id))
    }
  }

  /// Whether the address of a server is known.
  func knows(_ id: ServerID) -> Bool { known.contains(id) }

  /// A peer's minimum election timeout, or nil if it is disconnected or its release does not report it.
  func electionTimeout(of id: ServerID) -> Duration? { peers[id]?.electionTimeout }

  /// The connected peers.
  var connected: ServerSet {
    ServerSet(peers.lazy.filter { $0.value.hasAnswered }.map { $0.key }).subtracting(registry.expelled)
  }

  /// The peers that have stopped replying, whether or not their connections have timed out yet.
  var silent: ServerSet { ServerSet(peers.lazy.filter { $0.value.isSilent }.map { $0.key }) }

  /// This server, and the connected peers that are replying.
  var reachable: ServerSet { connected.subtracting(silent).union([configuration.id]) }

  /// Whether a freshly restored server has yet to try a server in its list, which may belong to another cluster. Until
  /// then it drops requests, and the clients retry.
  var isCheckingRestore: Bool { registry.isFreshlyRestored && !peers.values.allSatisfy(\.wasTried) }

  /// The earliest time at which a connection needs attention even without input.
  var deadline: MonotonicInstant? { peers.values.reduce(nil) { earlier($0, $1.deadline) } }

  /// Connects to any peer that is disconnected and due for a retry.
  func connect(at now: MonotonicInstant) {
    for (id, peer) in peers {
      switch peer.connect(at: now) {
      case .started?: unknownHosts.remove(id)
      case .unknownHost? where unknownHosts.insert(id).inserted:
        log("\(configuration.id) cannot resolve the address of \(id) (\(peer.address.description.printable)); retrying")
      case .unknownHost?, nil: break
      }
    }
  }

  /// A frame with all known addresses, for a receiver that may have been started without some of them.
  private var addressesFrame: PeerFrame { .addresses(registry.record.addresses.map { ServerAddress($0, at: "\($1)") }) }

  func watch(_ sockets: inout WatchedSockets) {
    sockets.add(listener)
    for connection in inbound.lazy.map({ $0.connection }) {
      sockets.add(connection.socket, toRead: connection.backlog < Self.maxBacklog, toWrite: connection.backlog > 0)
    }
    for case let (connection, wantsToWrite)? in peers.values.lazy.map({ $0.watched }) {
      sockets.add(connection.socket, toWrite: wantsToWrite)
    }
  }

  func send(_ frame: PeerFrame, to id: ServerID) {
    announceIdentity()
    guard !registry.expelled.contains(id) else { return }
    if frame.isReply, let connection = servers[id] { frame.send(on: connection) } else { peers[id]?.send(frame) }
  }

  /// Queues a request to be sent with the next urgent frame, or after `delay` at the latest.
  func send(_ request: PeerFrame, to id: ServerID, within delay: Duration) {
    announceIdentity()
    if !registry.expelled.contains(id) { peers[id]?.send(request, by: configuration.now() + delay) }
  }

  /// Sends a changed identity to all servers and clients, ahead of any entry or response that depends on it.
  private func announceIdentity() {
    guard registry.hasNewIdentity else { return }
    registry.hasNewIdentity = false
    for peer in peers.values { peer.send(.identity(registry.record.identity)) }
    for client in clients.values { introduceSelf(to: client) }
  }

  private func introduceSelf(to client: Connection) {
    let identity = registry.record.identity
    let own = ServerIntroduction(
      server: configuration.id, service: configuration.service, takesBatches: takesBatches, identity: identity)
    client.send(Notice.server(own).frame().bytes)
  }

  /// Sends a reply to a client of the server port. Returns false if that client is not connected to this process.
  func reply(_ frame: PeerFrame, to client: ClientID) -> Bool {
    guard let connection = clients[client] else { return false }
    announceIdentity()
    if connection.backlog < Self.maxBacklog { memory.track(connection) { frame.send(on: connection) } }
    return true
  }

  /// Sends a frame to all clients of the server port.
  func broadcast(_ frame: PeerFrame) {
    for client in clients.keys { _ = reply(frame, to: client) }
  }

  func flush() {
    announceIdentity()
    for peer in peers.values where peer.hasBacklog { peer.flush(at: configuration.now()) }
    for entry in inbound { entry.connection.flush() }
  }

  // MARK: Receiving

  /// A handler for a frame from a server.
  typealias FrameHandler = (PeerFrame, _ from: ServerID) -> Void

  /// Delivers the frames received from admitted servers and clients.
  func receive(_ sockets: WatchedSockets, using clientIDs: inout ClientIDAllocator, deliver: FrameHandler) {
    let now = configuration.now()
    for (id, peer) in peers { receiveReplies(of: peer, id, sockets, at: now, deliver) }
    var discovered: [ServerAddress] = []
    memory.swift = inbound.reduce(0) { $0 + ($1.isServer ? 0 : $1.connection.memory) }
    for index in inbound.indices where sockets.isReadable(inbound[index].connection.socket) {
      let connection = inbound[index].connection
      let limit = min(2 * inbound[index].maxFrameLength, connection.input.count + connection.maxBacklog)
      let receive = { connection.receive(limit: limit) }
      if inbound[index].isServer { receive() } else { memory.track(connection, receive) }
      inbound[index].lastInput = now
      do throws(Undecodable) {
        try readFrames(at: index, &discovered, &clientIDs, deliver)
        inbound[index].acknowledgeInput(at: now, configuration.settings.election)
        if case .server(let id)? = inbound[index].sender, !connection.input.isEmpty { partialFrames[id] = now }
      } catch {
        refuse("a connection from \(inbound[index].sender?.name ?? "an unidentified process")", error)
        connection.send(PeerFrame.refusal(error.description).bytes)
        connection.flush()
        connection.close()
      }
    }
    for entry in inbound where !entry.isServer && now - (entry.lastInput ?? now) >= .seconds(1) {
      if !entry.connection.input.isEmpty { memory.track(entry.connection, upTo: memory.limit.soft) {} }
    }
    pruneConnections(at: now)
    if sockets.isReadable(listener) { accept(at: now) }
    for server in discovered { addDiscoveredPeer(server) }
  }

  /// Accepts new connections. At the limit, the oldest unidentified one is closed.
  private func accept(at now: MonotonicInstant) {
    // Limit the accepts per round, so that each new connection is read before a later one can evict it.
    for _ in 0..<max(1, Self.maxInboundConnections / 8) {
      guard let socket = listener.accepted() else { return }
      if inbound.count >= Self.maxInboundConnections {
        guard let oldest = inbound.firstIndex(where: { $0.sender == nil }) else { return }
        inbound.remove(at: oldest)
      }
      let handshake = Handshake(as: .acceptor, acceptor: configuration.id, password: configuration.password)
      inbound.append(InboundConnection(connection: Connection(socket), acceptedAt: now, handshake: handshake))
    }
  }

  /// Delivers the replies received on an outbound connection.
  private func receiveReplies(
    of peer: Peer, _ id: ServerID, _ sockets: WatchedSockets, at now: MonotonicInstant, _ deliver: FrameHandler
  ) {
    let hadAnswered = peer.hasAnswered
    do throws(Undecodable) {
      try peer.receive(sockets, at: now) { first throws(Undecodable) in
        guard case .greeting(let greeting) = first, greeting.sender == id else {
          throw Undecodable("expected a greeting from \(id) as the first frame")
        }
        try registry.admit(greeting, dialed: true)
        // The process at the known address is the real server. Any other with its ID runs on a copy of its folder.
        advertised.outbound[id] = greeting.address
        if advertised.inbound[id] != greeting.address { servers[id]?.close() }
      } deliver: { frame in
        if frame.isReply, !registry.expelled.contains(id) { deliver(frame, id) }
      }
    } catch {
      refuse("its connection to \(id)", error)
    }
    if peer.hasAnswered, !hadAnswered {
      rejecting.remove(id)
      peer.watched?.connection.retainBuffers(upTo: memory.limit.soft)
      for frame in [.identity(registry.record.identity), addressesFrame] { peer.send(frame) }
    } else if peer.wasRejected, rejecting.insert(id).inserted {
      log(
        "\(id) closed the connection from \(configuration.id) without replying; it may run another version, so "
          + "check its log (behind a proxy, it may simply be down)")
    }
  }

  /// Drops inbound connections that are closed or have not sent a greeting in time.
  private func pruneConnections(at now: MonotonicInstant) {
    func isStale(_ entry: InboundConnection) -> Bool {
      !entry.connection.isOpen || (entry.sender == nil && now - entry.acceptedAt > Peer.greetingTimeout)
    }
    guard inbound.contains(where: isStale) else { return }
    inbound.removeAll(where: isStale)
    servers = servers.filter { $0.value.isOpen }
    clients = clients.filter { $0.value.isOpen }
  }

  private func refuse(_ connection: String, _ error: Undecodable) {
    refusals += 1
    let line = "\(configuration.id) closed \(connection): \(error)"
    let now = configuration.now()
    loggedRefusals = loggedRefusals.filter { now - $0.value < .seconds(60) }
    let isStopping = registry.record.reasonToStop != nil || registry.wrongOption != nil
    guard !isStopping, loggedRefusals.count < 64, loggedRefusals[line] == nil else { return }
    loggedRefusals[line] = now
    log(line)
  }

  /// Connects to a newly discovered server and announces its address to the other peers and to the clients.
  private func addDiscoveredPeer(_ server: ServerAddress) {
    let addresses = registry.record.addresses
    guard let address = try? Address(server.address), addresses[server.id] != address else { return }
    // A server that was started with a running peer's address must not displace that peer.
    guard !peers.values.contains(where: { $0.address == address && $0.hasAnswered }) else { return }
    log("\(configuration.id) discovered \(server.id) at \(address.description.printable)")
    // IDs are never reused, so a server that previously used this address is permanently gone.
    for (id, old) in addresses where old == address && id != configuration.id {
      registry.setAddress(nil, of: id)
      peers[id] = nil
      known.remove(id)
    }
    registry.setAddress(address, of: server.id)
    unknownHosts.remove(server.id)
    addPeer(server.id, at: address)
    for id in peers.keys { send(addressesFrame, to: id) }
    broadcast(addressesFrame)
  }

  private func readFrames(
    at index: Int, _ discovered: inout [ServerAddress], _ clientIDs: inout ClientIDAllocator, _ deliver: FrameHandler
  ) throws(Undecodable) {
    let connection = inbound[index].connection
    var request: PeerFrame?
    while let frame = try PeerFrame.take(from: connection, maxLength: inbound[index].maxFrameLength) {
      switch (frame, inbound[index].sender) {
      case (_, nil) where !inbound[index].handshake.isComplete:
        if let reply = try inbound[index].handshake.receive(frame) { connection.send(reply.bytes) }
      case (.challenge, nil):
        throw Undecodable("a password was offered, but \(configuration.id) was started without one")
      case (.greeting(let greeting), nil):
        try admit(greeting, at: index)
        // Use the address that the peer advertises, unless the startup options specify one.
        let sender = greeting.sender
        if configuration.addresses[sender] == nil { discovered.append(ServerAddress(sender, at: greeting.address)) }
      case (.clientGreeting(let greeting), nil): try admit(greeting, as: clientIDs.allocate(), at: index)
      case (_, nil): throw Undecodable("expected a greeting as the first frame")
      case (.identity(let identity), .server(let sender)): try registry.update(sender, to: identity)
      case (_, .server(let sender)) where registry.expelled.contains(sender):
        throw Undecodable("\(sender) no longer belongs to this cluster")
      case (.adminCommand, _) where Notice(frame) == .alive(tolerance: 0):
        inbound[index].nextAcknowledgment = nil
        connection.socket.setUserTimeout(to: Peer.maxProbedSilence)
      case (.addresses(let servers), .server):
        let taken = Set(registry.record.addresses.values.map(\.description))
        discovered += servers.filter { !knows($0.id) && !taken.contains($0.address) }
      case (_, .server(let sender)): deliver(frame, sender)
      // A client makes one call at a time, so only its latest request matters.
      case (.request(let latest, let group, _), .client(let clientID)) where !takesBatches || latest.hasOneCommand:
        request = .request(latest, in: group, from: clientID)
      case (.adminCommand(let arguments, let group, _), .client(let clientID))
      where configuration.acceptsClientAdministration
        && AdminCommand(arguments).map { $0.isForLeader || $0 == .status } == true:
        request = .adminCommand(arguments, in: group, from: clientID)
      case (_, .client): throw Undecodable("a client may send only single-command requests")
      }
    }
    if let request { deliver(request, configuration.id) }
  }

  private func admit(_ greeting: Greeting, at index: Int) throws(Undecodable) {
    let connection = inbound[index].connection
    let sender = greeting.sender
    // Send the greeting even to a rejected server, which may learn from it that its own folder is at fault.
    connection.send(PeerFrame.greeting(registry.greeting(for: sender)).bytes)
    try registry.checkReceiver(of: greeting)
    if peers[sender]?.hasAnswered == true, let real = advertised.outbound[sender], real != greeting.address {
      throw Undecodable(
        "\(sender) is already running at \(real.printable), so the \(sender) at \(greeting.address.printable) must be "
          + "stopped; to try out a backup, use `raft restore`")
    }
    try registry.admit(greeting, dialed: false)
    connection.send(Notice.electionTimeout(configuration.settings.election.minimumTimeout).frame().bytes)
    advertised.inbound[sender] = greeting.address
    // The peer has reconnected, so its old connection is dead even if no error has been reported yet.
    servers[sender]?.close()
    inbound[index].sender = .server(sender)
    servers[sender] = connection
    peers[sender]?.skipBackoff()
    connection.retainBuffers(upTo: memory.limit.soft)
    connection.socket.setUserTimeout(to: Peer.maxSilence)
  }

  private func admit(_ greeting: ClientGreeting, as clientID: ClientID, at index: Int) throws(Undecodable) {
    try registry.check(cluster: greeting.cluster)
    // Half of the inbound connections are reserved for servers.
    guard clients.count < Self.maxInboundConnections / 2 else { throw Undecodable("too many clients are connected") }
    inbound[index].sender = .client(clientID)
    clients[clientID] = inbound[index].connection
    introduceSelf(to: inbound[index].connection)
    inbound[index].connection.send(addressesFrame.bytes)
  }
}
