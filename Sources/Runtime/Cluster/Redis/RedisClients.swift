import KeyValue
import Vocabulary

/// The Redis clients of a process. They are served round-robin and share a memory limit.
final class RedisClients {
  /// A session with its scheduling state.
  private final class Client {
    let session: RedisSession
    var isQueued = false
    var memory = 0
    /// While this is set, its commands fail at once without a leader, because they are the rest of a pipeline that
    /// timed out. The pipeline ends at this time, unless commands are still buffered.
    var failsUntil: MonotonicInstant?

    init(_ session: RedisSession) { self.session = session }
  }

  private let listener: Socket?
  private let password: Password?
  private let hasKeys: Bool
  private var clients: [ClientID: Client] = [:]
  /// The clients whose sockets the event loop polls. The others are idle.
  private var active: [ClientID: Client] = [:]
  private let idle: IdleSockets?
  var hasLeader: (GroupID) -> Bool = { _ in true }
  /// The number of connections closed because of a protocol error.
  private(set) var refusals = 0
  /// The clients waiting for a turn.
  private var queue: [Client] = []
  let memory: ClientMemory
  /// The time of the next check for stalled clients.
  private var nextMemoryCheck = MonotonicInstant.now
  /// The batchers of each group. Reads bypass the log, so they are batched separately and do not wait for writes.
  private let reads: [RequestBatcher]
  private let writes: [RequestBatcher]
  /// The queued admin commands.
  private var queuedAdminCommands: [(command: AdminCommand, group: GroupID, client: ClientID)] = []
  /// The admin commands in progress, with their clients and deadlines. Each has its own ID, so that a late result
  /// cannot be mistaken for the reply to the client's next command.
  private var activeAdminCommands: [ClientID: (client: ClientID, end: MonotonicInstant)] = [:]

  /// The timeout for an admin command.
  private static let commandTimeout = Duration.seconds(60)
  /// The time slice of `serve`.
  private static let timeSlice = Duration.milliseconds(5)
  /// The maximum numbers of admin commands and new connections in a round.
  private static let adminCommandsPerRound = 4
  private static let connectionsPerRound = 256
  /// A client that has sent nothing for this long is idle, and its next command is not part of the same pipeline.
  private static let idleTime = Duration.milliseconds(50)

  /// Starts listening if there is a Redis address. Unless the state machine `hasKeys`, data commands are refused.
  init(_ configuration: NodeConfiguration, hasKeys: Bool = true, memory: ClientMemory) throws(ClusterFailure) {
    self.memory = memory
    password = configuration.password
    self.hasKeys = hasKeys
    reads = (0..<configuration.groups).map {
      RequestBatcher(of: $0, at: configuration.servers, configuration.settings.service)
    }
    writes = (0..<configuration.groups).map {
      RequestBatcher(of: $0, at: configuration.servers, configuration.settings.service)
    }
    if let address = configuration.redis { listener = try Socket.listening(at: address) } else { listener = nil }
    idle = listener == nil ? nil : IdleSockets()
  }

  /// The number of connected clients.
  var count: Int { clients.count }

  /// The total size of unsent replies, in bytes.
  var backlog: Int { clients.values.reduce(0) { $0 + $1.session.connection.backlog } }

  /// The earliest time at which a timeout must be handled.
  var deadline: MonotonicInstant? {
    let check = needsMemoryCheck ? nextMemoryCheck : nil
    let calls = reads.indices.reduce(check) { earlier($0, earlier(reads[$1].deadline, writes[$1].deadline)) }
    return activeAdminCommands.values.reduce(calls) { earlier($0, $1.end) }
  }

  /// Whether there is enough memory in use for a client to be blocked.
  private var needsMemoryCheck: Bool { memory.redis >= 2 * RedisSession.maxBuffer }

  func watch(_ sockets: inout WatchedSockets, atMost maxClients: Int) {
    if let listener { sockets.add(listener, toRead: count < maxClients || oldestUnauthenticated != nil) }
    if let idle { sockets.add(idle.wakeUp) }
    for client in active.values {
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

  // MARK: Client requests

  /// Whether any work can start now.
  var hasWork: Bool {
    !queue.isEmpty || !queuedAdminCommands.isEmpty || reads.contains { $0.canBegin } || writes.contains { $0.canBegin }
  }

  /// Removes and returns the requests to send to servers.
  func takeRequests(using clientIDs: inout ClientIDAllocator) -> [StoreRequest] {
    var requests: [StoreRequest] = []
    for group in reads.indices {
      reads[group].takeRequests(into: &requests, using: &clientIDs)
      writes[group].takeRequests(into: &requests, using: &clientIDs)
    }
    return requests
  }

  /// Removes and returns the next few admin commands.
  func takeAdminCommands(using clientIDs: inout ClientIDAllocator) -> [(AdminCommand, in: GroupID, clientID: ClientID)]
  {
    guard !queuedAdminCommands.isEmpty else { return [] }
    defer { queuedAdminCommands.removeFirst(min(queuedAdminCommands.count, Self.adminCommandsPerRound)) }
    return queuedAdminCommands.prefix(Self.adminCommandsPerRound).map { command, group, client in
      let clientID = clientIDs.allocate()
      activeAdminCommands[clientID] = (client, .now + Self.commandTimeout)
      return (command, in: group, clientID: clientID)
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
    let end = MonotonicInstant.now + Self.timeSlice
    let waiting = queue.count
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
    if let end = client.failsUntil, end <= .now, !session.hasMoreCommands { client.failsUntil = nil }
    switch session.takeTurn() {
    case .store? where client.failsUntil != nil && !hasLeader(session.group):
      session.complete(.refused(StoreFailure.noLeader))
      client.failsUntil = .now + Self.idleTime
      enqueue(client)
    case .store(let pipeline)?:
      client.failsUntil = nil
      let batchers = pipeline.commands.allSatisfy(\.isRead) ? reads : writes
      batchers[session.group].add(StoreWork(pipeline: pipeline, client: session.id))
    case .admin(let command)?: queuedAdminCommands.append((command, session.group, session.id))
    case nil: break
    }
    guard session.connection.isOpen else { return remove(client) }
    if session.wantsTurn { enqueue(client) }
    memory.redis += session.memory - client.memory
    client.memory = session.memory
    if memory.total > memory.limit.hard { evict(downTo: memory.limit.hard) { _ in true } }
  }

  private func remove(_ client: Client) {
    let session = client.session
    guard clients.removeValue(forKey: session.id) != nil else { return }
    active[session.id] = nil
    idle?.remove(session.id)
    session.connection.close()
    if session.isInvalid { refusals += 1 }
    if session.isWaiting { for batchers in [reads, writes] { batchers[session.group].cancelWork(of: session.id) } }
    memory.redis -= client.memory
  }

  /// Closes the largest candidates until the total memory is within `limit`.
  private func evict(downTo limit: Int, among isCandidate: (RedisSession) -> Bool) {
    let candidates = clients.values.filter { isCandidate($0.session) }.sorted { $0.memory > $1.memory }
    for client in candidates where memory.total > limit && client.memory > ClientMemory.negligible {
      memory.evictions += 1
      remove(client)
    }
  }

  // MARK: Events

  /// Accepts new clients, and queues those whose sockets are ready.
  func receive(_ sockets: WatchedSockets, using clientIDs: inout ClientIDAllocator, atMost maxClients: Int) {
    let now = MonotonicInstant.now
    for client in active.values {
      let connection = client.session.connection
      if sockets.isReadable(connection.socket) {
        // Otherwise `poll` would report the socket in every round, because nothing reads the error.
        if sockets.isBroken(connection.socket), !client.session.wantsToRead { connection.close() }
        client.session.isReadable = true
        enqueue(client)
      } else if connection.backlog > 0, sockets.isWritable(connection.socket) {
        enqueue(client)
      } else if let idle, !client.isQueued, client.session.isIdle, now - client.session.lastProgress > Self.idleTime {
        active[client.session.id] = nil
        idle.add(connection.socket, of: client.session.id)
      }
    }
    if let idle, sockets.isReadable(idle.wakeUp) {
      for case let client? in idle.takeReady().map({ clients[$0] }) {
        active[client.session.id] = client
        client.session.isReadable = true
        enqueue(client)
      }
    }
    guard let listener, sockets.isReadable(listener) else { return }
    if count >= maxClients, let client = oldestUnauthenticated { remove(client) }
    for _ in 0..<Self.connectionsPerRound {
      guard count < maxClients, let socket = listener.accepted() else { return }
      let id = clientIDs.allocate()
      let session = RedisSession(id, Connection(socket), groups: reads.count, password: password, hasKeys: hasKeys)
      clients[id] = Client(session)
      active[id] = clients[id]
    }
  }

  /// Handles a server's response.
  func receive(_ response: Response, from server: ServerID, to caller: ClientID) {
    for group in reads.indices {
      complete(reads[group].receive(response, from: server, to: caller))
      complete(writes[group].receive(response, from: server, to: caller))
    }
  }

  /// Handles a notice for a group's callers.
  func receive(_ notice: Notice, in group: GroupID) {
    for batchers in [reads, writes] { batchers[group].receive(notice) }
  }

  /// Handles timeouts of calls, admin commands and stalled clients.
  func fireTimers(at now: MonotonicInstant, connected: @autoclosure () -> ServerSet) {
    guard let deadline, deadline <= now else { return }
    let connected = connected()
    for batcher in reads + writes { timeOut(batcher.fireTimers(at: now, connected: connected), in: batcher) }
    for (clientID, command) in activeAdminCommands where command.end <= now {
      complete(.unknown("the command timed out but may still take effect; check RAFT STATUS"), for: clientID)
    }
    guard needsMemoryCheck, nextMemoryCheck <= now else { return }
    nextMemoryCheck = now + .milliseconds(100)
    evict(downTo: memory.limit.soft) { !$0.isWaiting && now - $0.lastProgress >= .seconds(1) }
    evict(downTo: 0) { $0.isBlocked && now - $0.lastProgress >= .seconds(30) }
  }

  /// Reports calls that have timed out. Without a leader, the commands behind them fail too, instead of each batch
  /// waiting for a timeout of its own.
  private func timeOut(_ outcomes: [(ClientID, StoreOutcome)], in batcher: RequestBatcher) {
    guard !outcomes.isEmpty, !hasLeader(batcher.group) else { return complete(outcomes) }
    let all = outcomes + batcher.takeWaitingClients().map { ($0, .refused(StoreFailure.noLeader)) }
    for (id, _) in all where clients[id]?.session.hasMoreCommands == true {
      clients[id]?.failsUntil = .now + Self.idleTime
    }
    complete(all)
  }

  private func complete(_ outcomes: [(ClientID, StoreOutcome)]) {
    for (id, outcome) in outcomes {
      guard let client = clients[id] else { continue }
      client.session.complete(outcome)
      enqueue(client)
    }
  }

  /// Handles the result of an admin command.
  func complete(_ outcome: AdminResult, for clientID: ClientID) {
    guard let (id, _) = activeAdminCommands.removeValue(forKey: clientID), let client = clients[id] else { return }
    client.session.complete(outcome)
    enqueue(client)
  }
}
