import KeyValue
import Vocabulary

/// The Redis clients that are connected to a process. They take turns, and share a limit on memory.
final class RedisClients {
  /// A session, and what is known about it between its turns.
  private final class Client {
    let session: RedisSession
    var isQueued = false
    var memory = 0

    init(_ session: RedisSession) { self.session = session }
  }

  private let listener: Socket?
  private let password: Password?
  private var clients: [ClientID: Client] = [:]
  /// How many connections were closed because of bytes that are no command.
  private(set) var refusals = 0
  /// How many were closed because the clients together held too much memory.
  private(set) var evictions = 0
  /// The clients that wait for a turn.
  private var queue: [Client] = []
  /// The sum of the clients' memory, and when it is next checked for clients that have stalled.
  private var (memory, nextMemoryCheck) = (0, MonotonicInstant.now)
  /// The calls of each group. Commands that only read need no entry in the log, so they do not wait for those that do.
  private let reads: [RequestBatcher]
  private let writes: [RequestBatcher]
  /// The orders that administrators have sent.
  private var orders: [(order: AdminCommand, group: GroupID, client: ClientID)] = []
  /// The orders without an outcome, who has sent them, and until when these wait. Each order has a name of its own: a
  /// late outcome must not answer the next order of the same client.
  private var openOrders: [ClientID: (client: ClientID, end: MonotonicInstant)] = [:]

  /// How long an administrator waits for the outcome of an order.
  private static let commandTimeout = Duration.seconds(60)
  /// The time slice of `serve`, and the maximum numbers of admin commands and new connections in a round.
  private static let timeSlice = Duration.milliseconds(5), ordersPerRound = 4, connectionsPerRound = 256
  /// Above the soft limit, clients that have stalled for a second are closed; above the hard limit, any are.
  private static let memoryLimit = (soft: 1 << 26, hard: 1 << 28)

  /// Listens for clients, if the plan says where.
  init(_ plan: NodePlan) throws(ClusterFailure) {
    password = plan.password
    reads = (0..<plan.groups).map { RequestBatcher(of: $0, at: plan.servers, plan.settings.service) }
    writes = (0..<plan.groups).map { RequestBatcher(of: $0, at: plan.servers, plan.settings.service) }
    if let address = plan.redis { listener = try Socket.listening(at: address) } else { listener = nil }
  }

  /// How many clients are connected.
  var count: Int { clients.count }

  /// How many bytes of replies they have not taken yet.
  var backlog: Int { clients.values.reduce(0) { $0 + $1.session.connection.backlog } }

  /// When something has to be done although nothing arrives.
  var deadline: MonotonicInstant? {
    let check = needsMemoryCheck ? nextMemoryCheck : nil
    let calls = reads.indices.reduce(check) { earlier($0, earlier(reads[$1].deadline, writes[$1].deadline)) }
    return openOrders.values.reduce(calls) { earlier($0, $1.end) }
  }

  /// Whether there is enough memory in use for a client to be blocked.
  private var needsMemoryCheck: Bool { memory >= 2 * RedisSession.maxBuffer }

  func watch(_ sockets: inout WatchedSockets, atMost maxClients: Int) {
    if let listener { sockets.add(listener, toRead: count < maxClients || oldestUnauthenticated != nil) }
    for client in clients.values {
      let session = client.session
      sockets.add(session.connection.socket, toRead: session.wantsToRead, toWrite: session.connection.backlog > 0)
    }
  }

  /// The client that has been connected longest without authenticating. It is closed when the limit is reached.
  private var oldestUnauthenticated: Client? {
    guard password != nil else { return nil }
    return clients.values.lazy.filter { !$0.session.isAuthenticated }.min {
      $0.session.id.number < $1.session.id.number
    }
  }

  // MARK: What clients ask for

  /// Whether clients ask for something that can begin now.
  var haveWork: Bool {
    !queue.isEmpty || !orders.isEmpty || reads.contains { $0.canBegin } || writes.contains { $0.canBegin }
  }

  /// Takes the requests that are to be sent to servers.
  func takeRequests(naming names: inout ClientNames) -> [StoreRequest] {
    var requests: [StoreRequest] = []
    for group in reads.indices {
      reads[group].takeRequests(into: &requests, naming: &names)
      writes[group].takeRequests(into: &requests, naming: &names)
    }
    return requests
  }

  /// Takes the next orders that administrators have sent.
  func takeOrders(naming names: inout ClientNames) -> [(AdminCommand, in: GroupID, name: ClientID)] {
    guard !orders.isEmpty else { return [] }
    defer { orders.removeFirst(min(orders.count, Self.ordersPerRound)) }
    return orders.prefix(Self.ordersPerRound).map { order, group, client in
      let name = names.take()
      openOrders[name] = (client, .now + Self.commandTimeout)
      return (order, in: group, name: name)
    }
  }

  // MARK: Turns

  private func enqueue(_ client: Client) {
    if !client.isQueued { queue.append(client) }
    client.isQueued = true
  }

  /// Gives the waiting clients one turn each, or as many of them as a time slice allows.
  func serve() {
    guard !queue.isEmpty else { return }
    let (end, waiting) = (MonotonicInstant.now + Self.timeSlice, queue.count)
    var served = 0
    repeat {
      serve(queue[served])
      served += 1
    } while served < waiting && .now < end
    queue.removeFirst(served)
  }

  private func serve(_ client: Client) {
    let session = client.session
    client.isQueued = false
    switch session.takeTurn() {
    case .store(let pipeline)?:
      let calls = pipeline.commands.allSatisfy(\.isRead) ? reads : writes
      calls[session.group].add(StoreWork(pipeline: pipeline, client: session.id))
    case .order(let order)?: orders.append((order, session.group, session.id))
    case nil: break
    }
    guard session.connection.isOpen else { return remove(client) }
    if session.wantsTurn { enqueue(client) }
    memory += session.memory - client.memory
    client.memory = session.memory
    if memory > Self.memoryLimit.hard { evict(downTo: Self.memoryLimit.hard) { _ in true } }
  }

  private func remove(_ client: Client) {
    let session = client.session
    guard clients.removeValue(forKey: session.id) != nil else { return }
    session.connection.close()
    if session.isInvalid { refusals += 1 }
    if session.isWaiting { for calls in [reads, writes] { calls[session.group].cancelWork(of: session.id) } }
    memory -= client.memory
  }

  /// Closes the largest of some clients until all clients together are within a limit.
  private func evict(downTo limit: Int, among isCandidate: (RedisSession) -> Bool) {
    let candidates = clients.values.filter { isCandidate($0.session) }.sorted { $0.memory > $1.memory }
    for client in candidates where memory > limit && client.memory > 1 << 14 {
      evictions += 1
      remove(client)
    }
  }

  // MARK: Events

  /// Accepts new clients, and queues those whose sockets are ready.
  func receive(_ sockets: WatchedSockets, naming names: inout ClientNames, atMost maxClients: Int) {
    for client in clients.values {
      let connection = client.session.connection
      if sockets.isReadable(connection.socket) {
        // Otherwise the socket would be reported in every round, and nothing would read the error.
        if sockets.isBroken(connection.socket), !client.session.wantsToRead { connection.close() }
        client.session.isReadable = true
        enqueue(client)
      } else if connection.backlog > 0, sockets.isWritable(connection.socket) {
        enqueue(client)
      }
    }
    guard let listener, sockets.isReadable(listener) else { return }
    if count >= maxClients, let client = oldestUnauthenticated { remove(client) }
    for _ in 0..<Self.connectionsPerRound {
      guard count < maxClients, let socket = listener.accepted() else { return }
      let id = names.take()
      clients[id] = Client(RedisSession(id, Connection(socket), groups: reads.count, password: password))
    }
  }

  /// Handles a server's response.
  func receive(_ response: Response, from server: ServerID, to caller: ClientID) {
    for group in reads.indices {
      end(reads[group].receive(response, from: server, to: caller))
      end(writes[group].receive(response, from: server, to: caller))
    }
  }

  /// Handles the timeouts of calls, of orders, and of clients that have stalled.
  func fireTimers(at now: MonotonicInstant) {
    guard let deadline, deadline <= now else { return }
    for group in reads.indices { end(reads[group].fireTimers(at: now) + writes[group].fireTimers(at: now)) }
    for (name, order) in openOrders where order.end <= now {
      end(.unknown("there is no outcome yet, and the order may still be carried out; ask for RAFT STATUS"), for: name)
    }
    guard needsMemoryCheck, nextMemoryCheck <= now else { return }
    nextMemoryCheck = now + .milliseconds(100)
    evict(downTo: Self.memoryLimit.soft) { !$0.isWaiting && now - $0.lastProgress >= .seconds(1) }
    evict(downTo: 0) { $0.isBlocked && now - $0.lastProgress >= .seconds(30) }
  }

  private func end(_ outcomes: [(ClientID, StoreOutcome)]) {
    for (id, outcome) in outcomes {
      guard let client = clients[id] else { continue }
      client.session.end(outcome)
      enqueue(client)
    }
  }

  /// Handles the outcome of an order.
  func end(_ outcome: AdminResult, for order: ClientID) {
    guard let (id, _) = openOrders.removeValue(forKey: order), let client = clients[id] else { return }
    client.session.end(outcome)
    enqueue(client)
  }
}
