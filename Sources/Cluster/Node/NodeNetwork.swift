import Bytes
import Vocabulary

/// The connections of a process with the others of its cluster, and with programs that are its clients.
///
/// A request travels on a connection that its sender has made, and the reply comes back on the same one. So TCP needs
/// no packets of its own to acknowledge them.
final class NodeNetwork {
  /// A connection that another process has made, and which that is, once it has said so.
  private struct Arrival {
    let connection: Connection
    let begin: Moment
    var sender: Sender?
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
  private let address: Address
  private let incarnation: UInt64
  /// The numbers of the other servers' folders (`FolderOwner`).
  private(set) var others: [ServerID: UInt64]
  /// Where servers listen, as far as it is known.
  private var addresses: [ServerID: Address]
  private let listener: Socket
  private var peers: [ServerID: Peer] = [:]
  private var arrivals: [Arrival] = []
  /// Those of these connections whose senders are known.
  private var servers: [ServerID: Connection] = [:]
  private var clients: [ClientID: Connection] = [:]
  /// The servers whose hosts the system does not know.
  private var unknownHosts: ServerSet = []
  /// How many connections were closed because of what arrived on them.
  private(set) var refusals = 0

  /// How many connections of others there are at most, and how long one may take to say whose it is.
  private static let mostArrivals = Socket.limit / 4, longestSilence = Duration.seconds(10)
  /// As long as a process does not take so many bytes of replies, nothing more is read from it.
  private static let largestBacklog = 1 << 22

  /// Listens for the other processes.
  init(_ plan: NodePlan, incarnation: UInt64, others: [ServerID: UInt64]) throws(ClusterFailure) {
    (self.plan, self.incarnation, self.others) = (plan, incarnation, others)
    addresses = plan.addresses
    guard let address = plan.addresses[plan.id] else { throw ClusterFailure("\(plan.id) has no address") }
    listener = try Socket.listening(at: address)
    self.address = address
    for (id, address) in plan.addresses where id != plan.id {
      peers[id] = Peer(at: address, greeting(for: id), from: plan.now())
    }
  }

  private func greeting(for id: ServerID) -> PeerFrame {
    .greeting(
      Greeting(
        cluster: plan.cluster, sender: plan.id, receiver: id, address: "\(address)", incarnation: incarnation))
  }

  /// Whether the address of a server is known.
  func knows(_ id: ServerID) -> Bool { id == plan.id || peers[id] != nil }

  /// The servers to which there is a connection.
  var connected: ServerSet { ServerSet(peers.filter { $0.value.isConnected }.keys.sorted()) }

  /// When something has to be done although nothing arrives.
  var deadline: Moment? { peers.values.reduce(nil) { earlier($0, $1.deadline) } }

  /// Connects to processes to which there is no connection.
  func connect(at now: Moment, log: (String) -> Void) {
    for (id, peer) in peers {
      switch peer.connect(at: now) {
      case .begun?:
        unknownHosts.remove(id)
        send(introduction, to: id)
      case .unknownHost? where unknownHosts.insert(id).inserted:
        log("\(plan.id) cannot find the host of \(id), \(peer.address), and goes on trying")
      case .unknownHost?, nil: break
      }
    }
  }

  /// Where all servers listen that this one knows. The receiver may have been started without some of them.
  private var introduction: PeerFrame { .addresses(addresses.map { ServerAddress($0, at: "\($1)") }) }

  func watch(_ sockets: inout WatchedSockets) {
    sockets.add(listener, toRead: arrivals.count < Self.mostArrivals)
    for connection in arrivals.lazy.map({ $0.connection }) {
      let isRead = connection.backlog < Self.largestBacklog
      sockets.add(connection.socket, toRead: isRead, toWrite: connection.backlog > 0)
    }
    for case let (connection, wantsToWrite)? in peers.values.lazy.map({ $0.watched }) {
      sockets.add(connection.socket, toWrite: wantsToWrite)
    }
  }

  func send(_ frame: PeerFrame, to id: ServerID) {
    if frame.isReply, let connection = servers[id] { frame.send(on: connection) } else { peers[id]?.send(frame) }
  }

  /// Sends a request with the next one that cannot wait, or after a delay.
  func send(_ request: PeerFrame, to id: ServerID, within delay: Duration) {
    peers[id]?.send(request, by: plan.now() + delay)
  }

  /// Sends a response, if the client is a program that is connected to this process. Returns whether it is.
  func respond(_ response: Response, to client: ClientID) -> Bool {
    clients[client]?.send(PeerFrame.response(response, to: client).bytes)
    return clients[client] != nil
  }

  func flush() {
    for peer in peers.values where peer.hasBacklog { peer.flush(at: plan.now()) }
    for arrival in arrivals { arrival.connection.flush() }
  }

  // MARK: What arrives

  /// Takes a frame that has arrived from a server.
  typealias Delivery = (PeerFrame, _ from: ServerID) -> Void

  /// Delivers what has arrived. A server that has lost its disk is not listened to.
  func receive(_ sockets: WatchedSockets, naming names: inout ClientNames, log: (String) -> Void, deliver: Delivery) {
    let now = plan.now()
    receiveReplies(sockets, at: now, log, deliver)
    if sockets.isReadable(listener) {
      while arrivals.count < Self.mostArrivals, let socket = listener.accepted() {
        arrivals.append(Arrival(connection: Connection(socket), begin: now))
      }
    }
    var introduced: [ServerAddress] = []
    for place in arrivals.indices where sockets.isReadable(arrivals[place].connection.socket) {
      arrivals[place].connection.receive(limit: 2 * PeerFrame.longest)
      do throws(Undecodable) {
        try readFrames(at: place, &introduced, &names, deliver)
      } catch {
        refuse("a connection of \(arrivals[place].sender?.name ?? "another process")", error, log)
        arrivals[place].connection.close()
      }
    }
    forgetConnections(at: now)
    for server in introduced { meet(server, log) }
  }

  /// Delivers what has come back on the connections that this process has made.
  private func receiveReplies(_ sockets: WatchedSockets, at now: Moment, _ log: (String) -> Void, _ deliver: Delivery) {
    for (id, peer) in peers {
      do throws(Undecodable) {
        try peer.receive(sockets, at: now) { first throws(Undecodable) in
          guard case .greeting(let greeting) = first, greeting.sender == id else {
            throw Undecodable("it does not begin with a greeting of \(id)")
          }
          try admit(greeting)
        } deliver: { frame in
          if frame.isReply { deliver(frame, id) }
        }
      } catch {
        refuse("its connection to \(id)", error, log)
      }
    }
  }

  /// Forgets the connections of others that are closed, or have not said in time whose they are.
  private func forgetConnections(at now: Moment) {
    func isOver(_ arrival: Arrival) -> Bool {
      !arrival.connection.isOpen || (arrival.sender == nil && now - arrival.begin > Self.longestSilence)
    }
    guard arrivals.contains(where: isOver) else { return }
    arrivals.removeAll(where: isOver)
    servers = servers.filter { $0.value.isOpen }
    clients = clients.filter { $0.value.isOpen }
  }

  private func refuse(_ connection: String, _ error: Undecodable, _ log: (String) -> Void) {
    refusals += 1
    log("\(plan.id) closes \(connection): \(error)")
  }

  /// Connects to a server that was not among those with which this one was started, and tells the others of it.
  private func meet(_ server: ServerAddress, _ log: (String) -> Void) {
    guard let address = try? Address(server.address), addresses[server.id] != address else { return }
    log("\(plan.id) meets \(server.id) at \(address)")
    // No number is used twice. So a server that has listened there before is gone for good.
    for (id, old) in addresses where old == address && id != plan.id { (addresses[id], peers[id]) = (nil, nil) }
    addresses[server.id] = address
    unknownHosts.remove(server.id)
    peers[server.id] = Peer(at: address, greeting(for: server.id), from: plan.now())
    for id in peers.keys { send(introduction, to: id) }
  }

  private func readFrames(
    at place: Int, _ introduced: inout [ServerAddress], _ names: inout ClientNames, _ deliver: Delivery
  ) throws(Undecodable) {
    let connection = arrivals[place].connection
    while let frame = try PeerFrame.take(from: connection) {
      switch (frame, arrivals[place].sender) {
      case (.greeting(let greeting), nil):
        try admit(greeting)
        let sender = greeting.sender
        // It has made a new connection, so the old one is of no use, even if nothing here says that it is broken.
        servers[sender]?.close()
        (arrivals[place].sender, servers[sender]) = (.server(sender), connection)
        connection.socket.breakAfterSilence(of: Peer.longestSilence)
        connection.send(self.greeting(for: sender).bytes)
        // A server knows best where it listens, unless a person has said how to reach it from here.
        if plan.addresses[sender] == nil { introduced.append(ServerAddress(sender, at: greeting.address)) }
      case (.addresses(let servers), .server):
        let taken = Set(addresses.values.map(\.description))
        introduced += servers.filter { !knows($0.id) && !taken.contains($0.address) }
      case (.clientGreeting(let greeting), nil):
        try check(greeting.cluster)
        // Half of the places are for servers.
        guard clients.count < Self.mostArrivals / 2 else { throw Undecodable("too many programs are connected") }
        let name = names.take()
        (arrivals[place].sender, clients[name]) = (.client(name), connection)
        connection.send(introduction.bytes)
      case (.request(let request, let group, _), .client(let name)):
        deliver(.request(request, in: group, from: name), plan.id)
      case (_, .server(let sender)): deliver(frame, sender)
      case (_, .client): throw Undecodable("a client sends requests, and nothing else")
      case (_, nil): throw Undecodable("it does not begin with a greeting")
      }
    }
  }

  private func check(_ cluster: String) throws(Undecodable) {
    guard cluster == plan.cluster else { throw Undecodable("it belongs to the cluster \(cluster)") }
  }

  /// Notes which folder a server has. Refuses a server of another cluster, one at another address, and one that has
  /// lost its disk.
  private func admit(_ greeting: Greeting) throws(Undecodable) {
    try check(greeting.cluster)
    let sender = greeting.sender
    guard greeting.receiver == plan.id else { throw Undecodable("it looks for \(greeting.receiver) at this address") }
    guard greeting.incarnation == others[sender] ?? greeting.incarnation else {
      throw Undecodable(
        "\(sender) has another folder than before, so it has lost its votes: remove \(sender), and add a server with a "
          + "number that was never used")
    }
    others[sender] = greeting.incarnation
  }
}
