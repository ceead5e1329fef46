import KeyValue
import Vocabulary

/// The Redis clients that are connected to a process.
final class RedisClients {
  private let listener: Socket?
  private var sessions: [ClientID: RedisSession] = [:]
  /// How many connections were closed because of bytes that are no command.
  private(set) var refusals = 0
  /// The clients to which something may have to be sent.
  private var active: [ClientID] = []
  /// The calls of each group. Commands that only read need no entry in the log, so they do not wait for those that do.
  private let reads: [SharedCalls]
  private let writes: [SharedCalls]
  /// The orders that administrators have sent.
  private var orders: [(order: Order, group: GroupID, client: ClientID)] = []
  /// The orders without an outcome, who has sent them, and until when these wait. Each order has a name of its own: a
  /// late outcome must not answer the next order of the same client.
  private var openOrders: [ClientID: (client: ClientID, end: Moment)] = [:]

  /// How long an administrator waits for the outcome of an order.
  private static let longestOrder = Duration.seconds(60)

  /// Listens for clients, if the plan says where.
  init(_ plan: NodePlan) throws(ClusterFailure) {
    reads = (0..<plan.groups).map { SharedCalls(of: $0, at: plan.servers, plan.settings.service) }
    writes = (0..<plan.groups).map { SharedCalls(of: $0, at: plan.servers, plan.settings.service) }
    if let address = plan.redis { listener = try Socket.listening(at: address) } else { listener = nil }
  }

  /// How many clients are connected.
  var count: Int { sessions.count }

  /// How many bytes of replies they have not taken yet.
  var backlog: Int { sessions.values.reduce(0) { $0 + $1.connection.backlog } }

  /// When something has to be done although nothing arrives.
  var deadline: Moment? {
    let calls = reads.indices.reduce(nil) { earlier($0, earlier(reads[$1].deadline, writes[$1].deadline)) }
    return openOrders.values.reduce(calls) { earlier($0, $1.end) }
  }

  func watch(_ sockets: inout WatchedSockets, atMost mostClients: Int) {
    if let listener { sockets.add(listener, toRead: count < mostClients) }
    for session in sessions.values {
      sockets.add(session.connection.socket, toRead: session.wantsToRead, toWrite: session.connection.backlog > 0)
    }
  }

  // MARK: What clients ask for

  /// Whether clients ask for something that can begin now.
  var haveWork: Bool { !orders.isEmpty || reads.contains { $0.canBegin } || writes.contains { $0.canBegin } }

  /// Takes the requests that are to be sent to servers.
  func takeRequests(naming names: inout ClientNames) -> [StoreRequest] {
    var requests: [StoreRequest] = []
    for group in reads.indices {
      reads[group].takeRequests(into: &requests, naming: &names)
      writes[group].takeRequests(into: &requests, naming: &names)
    }
    return requests
  }

  /// Takes the orders that administrators have sent.
  func takeOrders(naming names: inout ClientNames) -> [(Order, in: GroupID, name: ClientID)] {
    defer { orders = [] }
    return orders.map { order, group, client in
      let name = names.take()
      openOrders[name] = (client, .now + Self.longestOrder)
      return (order, in: group, name: name)
    }
  }

  /// Takes what a client asks for after an event. There may be something to be sent to it, too.
  private func collect(from session: RedisSession, _ id: ClientID) {
    active.append(id)
    begin(session, id)
  }

  private func begin(_ session: RedisSession, _ id: ClientID) {
    let commands = session.takeCommands()
    if !commands.isEmpty {
      let work = StoreWork(commands: commands, client: id)
      if commands.allSatisfy(\.isRead) { reads[session.group].add(work) } else { writes[session.group].add(work) }
    }
    if let order = session.takeOrder() { orders.append((order, session.group, id)) }
  }

  // MARK: Events

  /// Reads what has arrived from clients.
  func receive(_ sockets: WatchedSockets, naming names: inout ClientNames, atMost mostClients: Int) {
    if let listener, sockets.isReadable(listener) {
      while count < mostClients, let socket = listener.accepted() {
        sessions[names.take()] = RedisSession(Connection(socket), groups: reads.count)
      }
    }
    for (id, session) in sessions where sockets.isReadable(session.connection.socket) {
      session.receive()
      collect(from: session, id)
    }
  }

  /// Handles a server's response.
  func receive(_ response: Response, from server: ServerID, to caller: ClientID) {
    for group in reads.indices {
      end(reads[group].receive(response, from: server, to: caller))
      end(writes[group].receive(response, from: server, to: caller))
    }
  }

  /// Handles the timeouts of calls and of orders.
  func fireTimers(at now: Moment) {
    guard let deadline, deadline <= now else { return }
    for group in reads.indices { end(reads[group].fireTimers(at: now) + writes[group].fireTimers(at: now)) }
    for (name, order) in openOrders where order.end <= now {
      end(.unknown("there is no outcome yet, and the order may still be carried out; ask for RAFT STATUS"), for: name)
    }
  }

  private func end(_ outcomes: [(ClientID, StoreOutcome)]) {
    for (id, outcome) in outcomes {
      guard let session = sessions[id] else { continue }
      session.end(outcome)
      collect(from: session, id)
    }
  }

  /// Handles the outcome of an order.
  func end(_ outcome: OrderOutcome, for order: ClientID) {
    guard let (client, _) = openOrders.removeValue(forKey: order), let session = sessions[client] else { return }
    session.end(outcome)
    collect(from: session, client)
  }

  /// Sends replies, and forgets the clients that are gone.
  func flush() {
    let before = active
    active = []
    for id in before {
      guard let session = sessions[id] else { continue }
      session.flush()
      begin(session, id)
      if !session.connection.isOpen {
        if session.isInvalid { refusals += 1 }
        sessions[id] = nil
      } else if session.connection.backlog > 0 {
        active.append(id)
      }
    }
  }
}
