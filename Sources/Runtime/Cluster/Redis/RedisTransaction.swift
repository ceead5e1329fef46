/// A connection's watched keys and the commands that it has queued since `MULTI`.
///
/// `EXEC` combines them into a single store command, so they take effect atomically.
struct RedisTransaction {
  static let maxSize = 1 << 22
  static let maxWeight = 1 << 16
  static let maxWatchedKeys = 1 << 10

  /// Whether `MULTI` has been received.
  var isOpen = false
  /// The bytes of the watches and the queued commands.
  private var size = 0
  private var weight = 0
  private var checks: [KeyCommand] = []
  private var commands: [KeyCommand] = []
  /// Whether a command could not be queued.
  private var hasError = false
  /// Whether a `WATCH` has failed, or was in another group, so that its keys cannot be checked.
  private var hasInvalidWatch = false

  /// The approximate memory used by the transaction, including per-command overhead.
  var memory: Int { size + 128 * (commands.count + checks.count) }

  /// Queues a command and returns the reply.
  mutating func queue(_ command: KeyCommand) -> RedisReply {
    guard !hasError else { return .simple("QUEUED") }
    size += command.size
    weight += command.weight
    guard size <= Self.maxSize, weight <= Self.maxWeight else {
      fail()
      return .error("ERR a transaction is limited to \(Self.maxWeight) commands or keys and \(Self.maxSize) bytes")
    }
    commands.append(command)
    return .simple("QUEUED")
  }

  /// Makes `EXEC` fail, if the transaction is open.
  mutating func fail() {
    guard isOpen else { return }
    hasError = true
    commands = []
    checks = []
    size = 0
  }

  /// Whether this many more keys can be watched.
  func canWatch(_ count: Int) -> Bool { checks.count + count <= Self.maxWatchedKeys }

  /// Records a `WATCH` that the store has executed.
  mutating func watch(_ keys: [[UInt8]], number: Int64) {
    for key in keys {
      checks.append(KeyCommand(.checkWatch, [key], number: number))
      size += key.count
    }
  }

  /// Records a failed `WATCH`. `EXEC` must then fail, because the client may already have pipelined its transaction.
  mutating func invalidateWatch() { hasInvalidWatch = true }

  /// Records a switch to another group, which cannot check the keys watched in this one.
  mutating func changeGroup() { hasInvalidWatch = hasInvalidWatch || !checks.isEmpty }

  /// Ends the transaction and returns the command for the store, or an error reply if the transaction was aborted.
  mutating func commit() -> RedisCommand {
    defer { self = RedisTransaction() }
    guard !hasError else { return .reply(.error("EXECABORT Transaction discarded because of previous errors.")) }
    guard !hasInvalidWatch else {
      return .reply(.error("EXECABORT Transaction discarded because a WATCH failed or was in another database."))
    }
    return .store(KeyCommand(transaction: checks + commands))
  }
}
