import Vocabulary

/// The state of one Redis connection.
///
/// A client may pipeline its commands. Consecutive key commands are sent to the store as one batch; any other command
/// waits until the commands before it have completed.
final class RedisSession {
  /// The reply that the session is waiting for.
  private enum Pending {
    case store
    /// The store's reply to a `WATCH` of these keys.
    case watch([[UInt8]])
    case admin(isInfo: Bool)
  }

  /// Work that the session hands to the process.
  enum Work {
    case store(BatchedRequest.Pipeline)
    case admin(AdminCommand)
  }

  let id: ClientID
  let connection: Connection
  /// The group that the client has selected: its database.
  private(set) var group: GroupID = 0
  /// Whether the client has caused a protocol error.
  private(set) var isInvalid = false
  /// When the connection last made progress.
  private(set) var lastProgress = MonotonicInstant.now
  /// Whether the socket is readable.
  var isReadable = false

  private let groups: Int
  private var hasSelectedGroup = false
  private let password: Password?
  /// Whether the state machine is the built-in store. Any other would misread the store's commands.
  private let hasKeys: Bool
  private var parser = RedisParser()
  private var transaction = RedisTransaction()
  private var version = 2
  private var name: [UInt8]?
  /// The key commands that have been parsed but not executed.
  private var commands: [KeyCommand] = []
  private var commandBytes = 0
  /// A parsed command that is waiting for earlier commands to complete.
  private var next: RedisCommand?
  private var pending: Pending?
  private var adminCommand: AdminCommand?
  private var isClosing = false
  /// Whether every complete command in the input has been parsed.
  private var isDrained = true

  /// The maximum size of a batch for the store. Its last command may exceed the byte limit.
  private static let pipelineLimit = (count: 64, size: 1 << 18)
  /// The bytes of unread input, or of unsent replies, at which backpressure begins.
  static let maxBuffer = 1 << 22
  /// The maximum bytes read and commands started in one turn.
  private static let turnLimit = (bytes: 1 << 18, commands: 128)

  /// Creates a session for a process with the given number of groups.
  init(_ id: ClientID, _ connection: Connection, groups: Int, password: Password?, hasKeys: Bool = true) {
    self.id = id
    self.connection = connection
    self.groups = groups
    self.password = password
    self.hasKeys = hasKeys
    parser.isAuthenticated = password == nil
  }

  var isAuthenticated: Bool { parser.isAuthenticated }

  /// Whether the session is waiting for the store or for an admin command.
  var isWaiting: Bool { if case nil = pending { false } else { true } }

  /// The approximate memory used by the session, in bytes.
  var memory: Int { connection.memory + parser.memory + commandBytes + transaction.memory }

  /// Whether the client has sent more than the commands in progress.
  var hasMoreCommands: Bool { if case nil = next { !connection.input.isEmpty } else { true } }

  /// Whether to read more input. This applies backpressure to a client that sends faster than its commands execute.
  var wantsToRead: Bool {
    !connection.isAtEOF && connection.input.count < Self.maxBuffer
  }

  /// Whether only new input can give the session work.
  var isIdle: Bool { !isWaiting && wantsToRead && connection.backlog == 0 }

  /// Whether both buffers are full. A client that sends its whole pipeline before reading is then deadlocked.
  var isBlocked: Bool { connection.backlog >= Self.maxBuffer && connection.input.count >= Self.maxBuffer }

  /// Whether the session can make progress without another event.
  var wantsTurn: Bool { canAdvance && (!isDrained || !commands.isEmpty) }

  private var canAdvance: Bool { !isWaiting && !isClosing && connection.isOpen && connection.backlog < Self.maxBuffer }

  // MARK: Events

  /// Reads input, starts the next commands and sends replies. Returns any work for the process.
  func takeTurn() -> Work? {
    if isReadable { read() }
    let work = advance()
    let backlog = connection.backlog
    connection.flush()
    if connection.backlog < backlog || backlog == 0 { lastProgress = .now }
    if isClosing, connection.backlog == 0 { connection.close() }
    return work
  }

  private func read() {
    isReadable = false
    // After the end of the stream, the socket is watched only for errors.
    if connection.isAtEOF { return connection.close() }
    if wantsToRead { connection.receiveRequests(limit: connection.input.count + Self.turnLimit.bytes) }
    isDrained = false
  }

  /// Handles the outcome of the commands sent to the store.
  func complete(_ outcome: StoreOutcome) {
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
    case (.refused(let reason), _):
      fail(pending, with: "\(reason.hasPrefix(Admission.prefix) ? "OOM" : "ERR") \(reason)")
    case (.unknown, _): fail(pending, with: "UNKNOWN \(StoreFailure.unknown)")
    }
    commandBytes = commands.reduce(0) { $0 + $1.size }
  }

  private func fail(_ pending: Pending, with error: String) {
    if case .watch = pending { transaction.invalidateWatch() }
    for _ in commands { reply(.error(error)) }
    commands = []
  }

  /// Handles the result of an admin command.
  func complete(_ outcome: AdminResult) {
    guard case .admin(let isInfo)? = pending else { return }
    pending = nil
    guard outcome.kind == .done else { return reply(.error("\(outcome.kind.rawValue) \(outcome.text)")) }
    reply(isInfo ? .verbatim(outcome.text + RedisCommand.serverInfo) : .text(outcome.text))
  }

  // MARK: Reading commands

  /// Starts the next commands, unless the session is waiting for the store or its output buffer is full.
  private func advance() -> Work? {
    guard canAdvance else { return nil }
    for _ in 0..<Self.turnLimit.commands {
      guard canAdvance, commands.count < Self.pipelineLimit.count, commandBytes < Self.pipelineLimit.size,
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
    if let adminCommand = adminCommand.take() { return .admin(adminCommand) }
    guard !commands.isEmpty else {
      if isDrained, connection.isAtEOF { isClosing = true }
      return nil
    }
    if !isWaiting { pending = .store }
    return .store(BatchedRequest.Pipeline(version: version, commands: commands))
  }

  private func add(_ command: KeyCommand) {
    commands.append(command)
    commandBytes += command.size
  }

  /// Returns the next complete command.
  private func takeCommand() -> RedisCommand? {
    if let command = next.take() { return command }
    do throws(RedisRequest.ProtocolError) {
      // Empty requests get no reply. Skip a bounded number of them, so that other clients get their turn.
      for _ in 0..<Self.turnLimit.commands {
        var count = 0
        let request = try parser.next(in: connection.input, consumed: &count)
        connection.consume(count)
        isDrained = request == nil
        guard let request else { return nil }
        if !request.arguments.isEmpty { return hasKeys ? RedisCommand(request) : RedisCommand(request).withoutKeys }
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
      isClosing = true
      isInvalid = true
    case .quit:
      reply(.ok)
      isClosing = true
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
    case .parameters(let names): queue(parameters(names))
    case .unwatch, .select(group): queue(.ok)
    case .multi: reply(.error("ERR MULTI calls can not be nested"))
    case .watch: reply(.error("ERR WATCH inside MULTI is not allowed"))
    case .exec: execute(transaction.commit())
    case .discard: execute(.unwatch)
    default: reject("ERR command not allowed in a transaction, which can only access the keys of one database")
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
    case .parameters(let names): reply(parameters(names))
    case .getName: reply(.bulk(name))
    case .select(let group): reply(select(group))
    case .admin(let adminCommand, _) where adminCommand.changesMembers && groups > 1 && !hasSelectedGroup:
      reply(.error("ERR the server has \(groups) groups: use the raft program to change all, or first SELECT one"))
    case .admin(let adminCommand, let isInfo):
      self.adminCommand = adminCommand
      pending = .admin(isInfo: isInfo)
    case .rejected, .invalid, .quit: handle(command)
    }
  }

  private func watch(_ keys: [[UInt8]]) {
    let command = KeyCommand(.watch, keys)
    let tooMany = "a connection can watch at most \(RedisTransaction.maxWatchedKeys) keys"
    if let error = transaction.canWatch(keys.count) ? command.sizeError : tooMany {
      transaction.invalidateWatch()
      return reply(.error("ERR \(error)"))
    }
    add(command)
    pending = .watch(keys)
  }

  private func parameters(_ names: Set<String>) -> RedisReply {
    let all = [("save", ""), ("appendonly", "yes"), ("databases", "\(groups)")]
    return .map(all.filter { names.contains($0.0.uppercased()) }.flatMap { [.text($0), .text($1)] })
  }

  private func select(_ group: GroupID) -> RedisReply {
    guard (0..<groups).contains(group) else {
      return .error("ERR DB index is out of range: the last group is \(groups - 1)")
    }
    if group != self.group { transaction.changeGroup() }
    self.group = group
    hasSelectedGroup = true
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
    return .map([
      .text("server"), .text("raft"), .text("version"), .text(RedisCommand.redisVersion), .text("proto"),
      .integer(self.version), .text("id"), .integer(id.number), .text("mode"), .text("standalone"), .text("role"),
      .text("master"), .text("modules"), .array([]),
    ])
  }
}

extension RedisCommand {
  /// The command, or its rejection if it would reach the state machine. `EXEC` does even if nothing was queued.
  fileprivate var withoutKeys: RedisCommand {
    switch self {
    case .store, .watch, .multi:
      .rejected("ERR this server runs a custom state machine, so it accepts only admin commands, such as RAFT STATUS")
    default: self
    }
  }

  /// Whether the command is allowed before authentication.
  fileprivate var precedesAuthentication: Bool {
    switch self {
    case .auth, .hello, .invalidLogin: true
    default: false
    }
  }
}
