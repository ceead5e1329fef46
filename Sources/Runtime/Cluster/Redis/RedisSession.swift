import Vocabulary

/// A Redis client's connection: its commands, and the replies.
///
/// Commands may arrive before the replies to earlier ones (pipelining). Consecutive commands about keys go to the store
/// together; any other command waits until those before it are done.
final class RedisSession {
  /// What the session waits for.
  private enum Pending {
    case store
    /// The store's reply to a `WATCH` of these keys.
    case watch([[UInt8]])
    case order(isInfo: Bool)
  }

  /// What the session needs from its process next.
  enum Work {
    case store(BatchedRequest.Pipeline)
    case order(AdminCommand)
  }

  let id: ClientID
  let connection: Connection
  /// The group that the client has selected: its database.
  private(set) var group: GroupID = 0
  /// Whether the client has sent bytes that are no command.
  private(set) var isInvalid = false
  /// When the client last sent or took any bytes.
  private(set) var lastProgress = MonotonicInstant.now
  /// Whether the socket has something to read.
  var isReadable = false

  private let groups: Int
  private let password: Password?
  private var parser = RedisParser()
  private var transaction = RedisTransaction()
  private var version = 2
  private var name: [UInt8]?
  /// The commands about keys that have been read and not executed, and their size in bytes.
  private var (commands, commandBytes) = ([KeyCommand](), 0)
  /// A command that was read, and waits for those before it.
  private var next: RedisCommand?
  private var pending: Pending?
  private var order: AdminCommand?
  private var isEnding = false
  /// Whether all complete commands that have arrived have been read.
  private var isDrained = true

  /// The maximum size of a batch for the store. Its last command may exceed the byte limit.
  private static let fullPipeline = (count: 64, size: 1 << 18)
  /// The bytes of unread input, or of unsent replies, at which backpressure begins.
  static let maxBuffer = 1 << 22
  /// How many bytes are read, and how many commands begun, before the other clients get their turn.
  private static let turn = (bytes: 1 << 18, commands: 128)

  /// A client of a process with some groups.
  init(_ id: ClientID, _ connection: Connection, groups: Int, password: Password?) {
    (self.id, self.connection, self.groups, self.password) = (id, connection, groups, password)
    parser.isAuthenticated = password == nil
  }

  var isAuthenticated: Bool { parser.isAuthenticated }

  /// Whether the session waits for the store or for an administrator's command.
  var isWaiting: Bool { if case nil = pending { false } else { true } }

  /// About how many bytes the session holds.
  var memory: Int { connection.input.count + parser.memory + commandBytes + transaction.memory + connection.backlog }

  /// Whether more is read now. A client that sends faster than its commands are executed has to wait.
  var wantsToRead: Bool {
    !connection.hasEnded && connection.input.count < Self.maxBuffer
  }

  /// Whether the client must take replies before it can send more. One that first sends everything never does.
  var isBlocked: Bool { connection.backlog >= Self.maxBuffer && connection.input.count >= Self.maxBuffer }

  /// Whether the session could go on without a further event.
  var wantsTurn: Bool { canAdvance && (!isDrained || !commands.isEmpty) }

  private var canAdvance: Bool { !isWaiting && !isEnding && connection.isOpen && connection.backlog < Self.maxBuffer }

  // MARK: Events

  /// Reads, begins the next commands, and sends replies. Returns what the process has to do for the session.
  func takeTurn() -> Work? {
    if isReadable { read() }
    let work = advance()
    let backlog = connection.backlog
    connection.flush()
    if connection.backlog < backlog || backlog == 0 { lastProgress = .now }
    if isEnding, connection.backlog == 0 { connection.close() }
    return work
  }

  private func read() {
    isReadable = false
    // After the end the socket is only watched for breakage.
    if connection.hasEnded { return connection.close() }
    if wantsToRead { connection.receiveRequests(limit: connection.input.count + Self.turn.bytes) }
    isDrained = false
  }

  /// Handles what came of the commands that were given to the store.
  func end(_ outcome: StoreOutcome) {
    guard let pending else { return }
    self.pending = nil
    switch (outcome, pending) {
    case (.done(let result), .watch(let keys)):
      transaction.watch(keys, number: Int64(redis: result.replies.dropFirst().dropLast(2)) ?? 0)
      commands = []
      reply(.ok)
    case (.done(let result), _):
      connection.send { bytes in result.replies.withUnsafeBufferPointer { bytes += $0 } }
      commands.removeFirst(min(result.executed, commands.count))
    case (.refused(let reason), _): fail(pending, with: "ERR \(reason)")
    case (.unknown, _): fail(pending, with: "UNKNOWN \(StoreFailure.unknown)")
    }
    commandBytes = commands.reduce(0) { $0 + $1.size }
  }

  private func fail(_ pending: Pending, with error: String) {
    if case .watch = pending { transaction.loseWatch() }
    for _ in commands { reply(.error(error)) }
    commands = []
  }

  /// Handles the outcome of an administrator's command.
  func end(_ outcome: AdminResult) {
    guard case .order(let isInfo)? = pending else { return }
    pending = nil
    guard outcome.kind == .done else { return reply(.error("\(outcome.kind.rawValue) \(outcome.text)")) }
    reply(isInfo ? .verbatim(outcome.text) : .text(outcome.text))
  }

  // MARK: Reading commands

  /// Begins the next commands, as long as the store executes none, and the client takes its replies.
  private func advance() -> Work? {
    guard canAdvance else { return nil }
    for _ in 0..<Self.turn.commands {
      guard canAdvance, commands.count < Self.fullPipeline.count, commandBytes < Self.fullPipeline.size,
        let command = takeCommand()
      else { break }
      if case .store(let command) = command, !transaction.isOpen, isAuthenticated {
        add(command)
      } else if commands.isEmpty {
        handle(command)
      } else {
        next = command
        break
      }
    }
    if let order = order.take() { return .order(order) }
    guard !commands.isEmpty else {
      if isDrained, connection.hasEnded { isEnding = true }
      return nil
    }
    if !isWaiting { pending = .store }
    return .store(BatchedRequest.Pipeline(version: version, commands: commands))
  }

  private func add(_ command: KeyCommand) {
    commands.append(command)
    commandBytes += command.size
  }

  /// The next command that has arrived completely.
  private func takeCommand() -> RedisCommand? {
    if let command = next.take() { return command }
    do throws(RedisRequest.ProtocolError) {
      // Empty requests have no reply. After this many of them the others get their turn.
      for _ in 0..<Self.turn.commands {
        var count = 0
        let request = try parser.next(in: connection.input, consumed: &count)
        connection.remove(count)
        isDrained = request == nil
        guard let request else { return nil }
        if !request.words.isEmpty { return RedisCommand(request) }
      }
      return nil
    } catch {
      isDrained = false
      return .invalid(error.description)
    }
  }

  private func reply(_ reply: RedisReply) { connection.send { reply.encode(version: version, into: &$0) } }

  // MARK: Executing commands

  private func handle(_ command: RedisCommand) {
    switch command {
    case .invalid(let reason):
      reply(.error("ERR Protocol error: \(reason)"))
      (isEnding, isInvalid) = (true, true)
    case .quit:
      reply(.ok)
      isEnding = true
    case .rejected(let error, name: "EXEC"): abort(because: String(error.dropFirst("ERR ".count)))
    case .exec where !isAuthenticated: abort(because: Self.noAuth)
    case .rejected(let error, _): reject(error)
    case _ where !isAuthenticated && !command.precedesAuthentication: reject(Self.noAuth)
    case _ where transaction.isOpen: handleInTransaction(command)
    default: execute(command)
    }
  }

  private static let noAuth = "NOAUTH Authentication required."

  private func abort(because reason: String) {
    transaction = RedisTransaction()
    reply(.error("EXECABORT Transaction discarded because of: \(reason)"))
  }

  private func reject(_ error: String) {
    transaction.fail()
    reply(.error(error))
  }

  private func handleInTransaction(_ command: RedisCommand) {
    func queue(_ answer: RedisReply) {
      var bytes: [UInt8] = []
      answer.encode(version: version, into: &bytes)
      reply(transaction.queue(KeyCommand(.reply, [bytes])))
    }
    switch command {
    case .store(let command): reply(transaction.queue(command))
    case .reply(let answer): queue(answer)
    case .unwatch, .select(group): queue(.ok)
    case .multi: reply(.error("ERR MULTI calls can not be nested"))
    case .watch: reply(.error("ERR WATCH inside MULTI is not allowed"))
    case .exec: execute(transaction.commit())
    case .discard: execute(.unwatch)
    default: reject("ERR a transaction can only have commands about the keys of one database")
    }
  }

  private func execute(_ command: RedisCommand) {
    switch command {
    case .store(let command): add(command)
    case .reply(let answer), .invalidLogin(let answer): reply(answer)
    case .multi:
      transaction.isOpen = true
      reply(.ok)
    case .exec: reply(.error("ERR EXEC without MULTI"))
    case .discard: reply(.error("ERR DISCARD without MULTI"))
    case .unwatch:
      transaction = RedisTransaction()
      reply(.ok)
    case .watch(let keys): watch(keys)
    case .auth(let credentials): reply(authenticate(credentials))
    case .hello(let version, let credentials, let name): reply(hello(version, credentials, name))
    case .setName(let name):
      self.name = name.isEmpty ? nil : name
      reply(.ok)
    case .getName: reply(.bulk(name))
    case .select(let group): reply(select(group))
    case .order(let order, let isInfo): (self.order, pending) = (order, .order(isInfo: isInfo))
    case .rejected, .invalid, .quit: handle(command)
    }
  }

  private func watch(_ keys: [[UInt8]]) {
    let command = KeyCommand(.watch, keys)
    let tooMany = "a connection can watch at most \(RedisTransaction.maxWatchedKeys) keys"
    if let error = transaction.canWatch(keys.count) ? command.sizeError : tooMany {
      transaction.loseWatch()
      return reply(.error("ERR \(error)"))
    }
    add(command)
    pending = .watch(keys)
  }

  private func select(_ group: GroupID) -> RedisReply {
    guard (0..<groups).contains(group) else {
      return .error("ERR DB index is out of range: the last group is \(groups - 1)")
    }
    if group != self.group { transaction.changeGroup() }
    self.group = group
    return .ok
  }

  private func authenticate(_ credentials: RedisCommand.Credentials) -> RedisReply {
    guard password != nil || credentials.user != nil else {
      return .error(
        "ERR AUTH <password> called without any password configured for the default user. "
          + "Are you sure your configuration is correct?")
    }
    guard credentials.user?.elementsEqual("default".utf8) ?? true, password?.matches(credentials.password) ?? true
    else { return .error("WRONGPASS invalid username-password pair or user is disabled.") }
    parser.isAuthenticated = true
    return .ok
  }

  private func hello(_ version: Int?, _ credentials: RedisCommand.Credentials?, _ name: [UInt8]?) -> RedisReply {
    if let answer = credentials.map(authenticate), answer.isError { return answer }
    guard isAuthenticated else { return .error("NOAUTH HELLO must be called with AUTH, or after it") }
    self.version = version ?? self.version
    if let name { self.name = name.isEmpty ? nil : name }
    // The version is that of the Redis whose replies these follow: libraries choose their commands by it.
    return .map([
      .text("server"), .text("raft"), .text("version"), .text("7.0.0"), .text("proto"), .integer(self.version),
      .text("id"), .integer(id.number), .text("mode"), .text("standalone"), .text("role"), .text("master"),
      .text("modules"), .array([]),
    ])
  }
}

extension RedisCommand {
  /// Whether a client may send it before it has authenticated.
  fileprivate var precedesAuthentication: Bool {
    switch self {
    case .auth, .hello, .invalidLogin: true
    default: false
    }
  }
}
