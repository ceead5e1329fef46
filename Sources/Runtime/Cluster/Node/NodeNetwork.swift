import Bytes
import Vocabulary

/// The connections of a process with the others of its cluster, and with programs that are its clients.
///
/// A request travels on a connection that its sender has made, and the reply comes back on the same one. So TCP needs
/// no packets of its own to acknowledge them.
final class NodeNetwork {
  /// A connection that another process has made.
  private struct Arrival {
    let connection: Connection
    let begin: MonotonicInstant
    var handshake: Handshake
    /// Who is at the other end, once it has been admitted.
    var sender: Sender?

    var maxFrameLength: Int {
      switch sender {
      case .server?: PeerFrame.longest
      case .client?: PeerFrame.maxRequestLength
      case nil: PeerFrame.maxGreetingLength
      }
    }
  }

  private enum Sender {
    case server(ServerID)
    /// A client, under the name that this process has given to its connection.
    case client(ClientID)

    var name: String {
      switch self {
      case .server(let id): "\(id)"
      case .client: "a client"
      }
    }
  }

  private let plan: NodePlan
  private let registry: PeerRegistry
  private let log: (String) -> Void
  private let listener: Socket
  private var peers: [ServerID: Peer] = [:]
  private var arrivals: [Arrival] = []
  /// Those of these connections whose senders are known.
  private var servers: [ServerID: Connection] = [:]
  private var clients: [ClientID: Connection] = [:]
  /// The servers whose addresses are known, including this one.
  private(set) var known: ServerSet
  /// The servers for which a failure to connect has been logged.
  private var (unknownHosts, rejecting) = (ServerSet(), ServerSet())
  /// How many connections were closed because of what arrived on them.
  private(set) var refusals = 0
  /// When each refusal was logged. The other side tries again every second, and the log need not repeat that.
  private var loggedRefusals: [String: MonotonicInstant] = [:]

  private static let maxArrivals = DescriptorBudget.current.arrivals
  /// As long as a process does not take so many bytes of replies, nothing more is read from it.
  private static let maxBacklog = 1 << 22

  /// Listens for the other processes.
  init(_ plan: NodePlan, _ registry: PeerRegistry, log: @escaping (String) -> Void) throws(ClusterFailure) {
    (self.plan, self.registry, self.log, known) = (plan, registry, log, [plan.id])
    guard let address = plan.addresses[plan.id] else { throw ClusterFailure("\(plan.id) has no address") }
    listener = try Socket.listening(at: address)
    for (id, address) in registry.record.addresses where id != plan.id { addPeer(id, at: address) }
  }

  private func addPeer(_ id: ServerID, at address: Address) {
    known.insert(id)
    peers[id] = Peer(id, at: address, password: plan.password, from: plan.now()) { [registry] in
      .greeting(registry.greeting(for: id))
    }
  }

  /// Whether the address of a server is known.
  func knows(_ id: ServerID) -> Bool { known.contains(id) }

  /// The servers to which there is a connection.
  var connected: ServerSet { ServerSet(peers.filter { $0.value.hasAnswered }.keys.sorted()) }

  /// When something has to be done although nothing arrives.
  var deadline: MonotonicInstant? { peers.values.reduce(nil) { earlier($0, $1.deadline) } }

  /// Connects to processes to which there is no connection.
  func connect(at now: MonotonicInstant) {
    for (id, peer) in peers {
      switch peer.connect(at: now) {
      case .begun?: unknownHosts.remove(id)
      case .unknownHost? where unknownHosts.insert(id).inserted:
        log("\(plan.id) cannot find the host of \(id), \(peer.address.description.printable), and goes on trying")
      case .unknownHost?, nil: break
      }
    }
  }

  /// Where all servers listen that this one knows. The receiver may have been started without some of them.
  private var introduction: PeerFrame { .addresses(registry.record.addresses.map { ServerAddress($0, at: "\($1)") }) }

  func watch(_ sockets: inout WatchedSockets) {
    sockets.add(listener)
    for connection in arrivals.lazy.map({ $0.connection }) {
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

  /// Sends a request with the next one that cannot wait, or after a delay.
  func send(_ request: PeerFrame, to id: ServerID, within delay: Duration) {
    announceIdentity()
    if !registry.expelled.contains(id) { peers[id]?.send(request, by: plan.now() + delay) }
  }

  /// Sends a changed identity to all servers, ahead of any entry that depends on it.
  private func announceIdentity() {
    guard registry.hasNewIdentity else { return }
    registry.hasNewIdentity = false
    for peer in peers.values { peer.send(.identity(registry.record.identity)) }
  }

  /// Sends a response, if the client is a program that is connected to this process. Returns whether it is.
  func respond(_ response: Response, to client: ClientID) -> Bool {
    guard let connection = clients[client] else { return false }
    if connection.backlog < Self.maxBacklog { PeerFrame.response(response, to: client).send(on: connection) }
    return true
  }

  func flush() {
    announceIdentity()
    for peer in peers.values where peer.hasBacklog { peer.flush(at: plan.now()) }
    for arrival in arrivals { arrival.connection.flush() }
  }

  // MARK: What arrives

  /// Takes a frame that has arrived from a server.
  typealias Delivery = (PeerFrame, _ from: ServerID) -> Void

  /// Delivers what has arrived from admitted servers and from clients.
  func receive(_ sockets: WatchedSockets, naming names: inout ClientNames, deliver: Delivery) {
    let now = plan.now()
    for (id, peer) in peers { receiveReplies(of: peer, id, sockets, at: now, deliver) }
    var introduced: [ServerAddress] = []
    for place in arrivals.indices where sockets.isReadable(arrivals[place].connection.socket) {
      let connection = arrivals[place].connection
      connection.receive(limit: 2 * arrivals[place].maxFrameLength)
      do throws(Undecodable) {
        try readFrames(at: place, &introduced, &names, deliver)
      } catch {
        refuse("a connection of \(arrivals[place].sender?.name ?? "another process")", error)
        connection.send(PeerFrame.refusal(error.description).bytes)
        connection.flush()
        connection.close()
      }
    }
    forgetConnections(at: now)
    if sockets.isReadable(listener) { accept(at: now) }
    for server in introduced { meet(server) }
  }

  /// Accepts new connections. At the limit, the oldest unidentified one is closed.
  private func accept(at now: MonotonicInstant) {
    // A new connection must get its turn to be read before a later one can displace it.
    for _ in 0..<max(1, Self.maxArrivals / 8) {
      guard let socket = listener.accepted() else { return }
      if arrivals.count >= Self.maxArrivals {
        guard let oldest = arrivals.firstIndex(where: { $0.sender == nil }) else { return }
        arrivals.remove(at: oldest)
      }
      let handshake = Handshake(as: .acceptor, acceptor: plan.id, password: plan.password)
      arrivals.append(Arrival(connection: Connection(socket), begin: now, handshake: handshake))
    }
  }

  /// Delivers what has come back on a connection that this process has made.
  private func receiveReplies(
    of peer: Peer, _ id: ServerID, _ sockets: WatchedSockets, at now: MonotonicInstant, _ deliver: Delivery
  ) {
    let hadAnswered = peer.hasAnswered
    do throws(Undecodable) {
      try peer.receive(sockets, at: now) { first throws(Undecodable) in
        guard case .greeting(let greeting) = first, greeting.sender == id else {
          throw Undecodable("it does not begin with a greeting of \(id)")
        }
        try registry.admit(greeting)
      } deliver: { frame in
        if frame.isReply, !registry.expelled.contains(id) { deliver(frame, id) }
      }
    } catch {
      refuse("its connection to \(id)", error)
    }
    if peer.hasAnswered, !hadAnswered {
      rejecting.remove(id)
      for frame in [.identity(registry.record.identity), introduction] { peer.send(frame) }
    } else if peer.wasRejected, rejecting.insert(id).inserted {
      log("\(id) closes the connections of \(plan.id) without an answer; it may run another version, so see its log")
    }
  }

  /// Forgets the connections of others that are closed, or have not said in time whose they are.
  private func forgetConnections(at now: MonotonicInstant) {
    func isOver(_ arrival: Arrival) -> Bool {
      !arrival.connection.isOpen || (arrival.sender == nil && now - arrival.begin > Peer.greetingTimeout)
    }
    guard arrivals.contains(where: isOver) else { return }
    arrivals.removeAll(where: isOver)
    servers = servers.filter { $0.value.isOpen }
    clients = clients.filter { $0.value.isOpen }
  }

  private func refuse(_ connection: String, _ error: Undecodable) {
    refusals += 1
    let (line, now) = ("\(plan.id) closes \(connection): \(error)", plan.now())
    loggedRefusals = loggedRefusals.filter { now - $0.value < .seconds(60) }
    guard registry.record.reasonToStop == nil, loggedRefusals.count < 64, loggedRefusals[line] == nil else { return }
    loggedRefusals[line] = now
    log(line)
  }

  /// Connects to a server that was not among those with which this one was started, and tells the others of it.
  private func meet(_ server: ServerAddress) {
    let addresses = registry.record.addresses
    guard let address = try? Address(server.address), addresses[server.id] != address else { return }
    log("\(plan.id) meets \(server.id) at \(address.description.printable)")
    // No number is used twice. So a server that has listened there before is gone for good.
    for (id, old) in addresses where old == address && id != plan.id {
      registry.setAddress(nil, of: id)
      peers[id] = nil
      known.remove(id)
    }
    registry.setAddress(address, of: server.id)
    unknownHosts.remove(server.id)
    addPeer(server.id, at: address)
    for id in peers.keys { send(introduction, to: id) }
  }

  private func readFrames(
    at place: Int, _ introduced: inout [ServerAddress], _ names: inout ClientNames, _ deliver: Delivery
  ) throws(Undecodable) {
    let connection = arrivals[place].connection
    var request: PeerFrame?
    while let frame = try PeerFrame.take(from: connection, longest: arrivals[place].maxFrameLength) {
      switch (frame, arrivals[place].sender) {
      case (_, nil) where !arrivals[place].handshake.isComplete:
        if let reply = try arrivals[place].handshake.receive(frame) { connection.send(reply.bytes) }
      case (.challenge, nil): throw Undecodable("it offers a password, and \(plan.id) was started without one")
      case (.greeting(let greeting), nil):
        try admit(greeting, at: place)
        // A server knows best where it listens, unless a person has said how to reach it from here.
        let sender = greeting.sender
        if plan.addresses[sender] == nil { introduced.append(ServerAddress(sender, at: greeting.address)) }
      case (.clientGreeting(let greeting), nil): try admit(greeting, as: names.take(), at: place)
      case (_, nil): throw Undecodable("it does not begin with a greeting")
      case (.identity(let identity), .server(let sender)): try registry.update(sender, to: identity)
      case (_, .server(let sender)) where registry.expelled.contains(sender):
        throw Undecodable("\(sender) no longer belongs to this cluster")
      case (.addresses(let servers), .server):
        let taken = Set(registry.record.addresses.values.map(\.description))
        introduced += servers.filter { !knows($0.id) && !taken.contains($0.address) }
      case (_, .server(let sender)): deliver(frame, sender)
      // A client makes one call at a time, so only its latest request matters.
      case (.request(let latest, let group, _), .client(let name)) where latest.hasOneCommand:
        request = .request(latest, in: group, from: name)
      case (_, .client): throw Undecodable("a client sends requests of one command, and nothing else")
      }
    }
    if let request { deliver(request, plan.id) }
  }

  private func admit(_ greeting: Greeting, at place: Int) throws(Undecodable) {
    let (connection, sender) = (arrivals[place].connection, greeting.sender)
    // A server that is refused gets the greeting too: it may learn from it that its own folder is at fault.
    connection.send(PeerFrame.greeting(registry.greeting(for: sender)).bytes)
    try registry.admit(greeting)
    // It has made a new connection, so the old one is of no use, even if nothing here says that it is broken.
    servers[sender]?.close()
    (arrivals[place].sender, servers[sender]) = (.server(sender), connection)
    connection.socket.breakAfterSilence(of: Peer.maxSilence)
  }

  private func admit(_ greeting: ClientGreeting, as name: ClientID, at place: Int) throws(Undecodable) {
    try registry.check(cluster: greeting.cluster)
    // Half of the places are for servers.
    guard clients.count < Self.maxArrivals / 2 else { throw Undecodable("too many programs are connected") }
    (arrivals[place].sender, clients[name]) = (.client(name), arrivals[place].connection)
    arrivals[place].connection.send(introduction.bytes)
  }
}

extension Request {
  /// Whether the request is at most one item of a `Batch`. A long list could ask for any amount of work.
  fileprivate var hasOneCommand: Bool {
    guard case .command(let batch, _) = call else { return true }
    var reader = ByteReader(batch[...])
    return (try? reader.number() as UInt32).map { Int($0) + 4 == batch.count } ?? false
  }
}
