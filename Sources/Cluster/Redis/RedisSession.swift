import Bytes
import KeyValue
import Vocabulary

/// A Redis client's connection: its commands, and the replies.
///
/// Commands may arrive before the replies to earlier ones (pipelining). Those that need a single step of the store are
/// executed together, in one entry of the log; any other waits until those before it are done.
final class RedisSession {
  /// What follows from the results of the commands that the store executes now.
  private enum Pending {
    /// They are the replies to some commands.
    case replies([PendingReply])
    /// The single result says how to go on.
    case step((StoreResult) -> RedisTask)
    /// An order of an administrator is under way.
    case order
  }

  /// How many results a command takes, and what it makes of them.
  private struct PendingReply {
    let count: Int
    let reply: ([StoreResult]) -> RedisReply
  }

  let connection: Connection
  /// The group that the client has selected: its database.
  private(set) var group: GroupID = 0
  private let groups: Int
  private var pending: Pending?
  /// What the store is to execute now.
  private var commands: [CountingStore.Command] = []
  /// A command that was read, and waits for those before it.
  private var next: RedisCommand?
  private var replies: [UInt8] = []
  private var version = 2
  private var order: Order?
  private var isEnding = false
  /// Whether the client has sent bytes that are no command.
  private(set) var isInvalid = false
  /// Whether commands wait because the client has not taken the replies to those before.
  private var isHeldBack = false

  /// How many commands of Redis are executed together at most, and how many of the store: the response is one frame.
  private static let (longestBatch, mostParts) = (64, 4096)
  /// As long as so many bytes of replies are not taken, nothing more is read.
  private static let largestBacklog = 1 << 22
  /// As long as so many bytes of commands wait, nothing more is read. A command cannot be longer.
  private static let largestInput = 1 << 22

  /// A client of a process with some groups.
  init(_ connection: Connection, groups: Int) {
    self.connection = connection
    self.groups = groups
  }

  /// Whether more is read now. A client that takes no replies, or sends faster than the store executes, has to wait.
  var wantsToRead: Bool {
    !connection.hasEnded && connection.backlog < Self.largestBacklog && connection.input.count < Self.largestInput
  }

  // MARK: Events

  /// Reads what has arrived, and begins what can begin.
  func receive() {
    // After the end the socket is only watched for breakage.
    if connection.hasEnded { return connection.close() }
    if wantsToRead { connection.receiveRequests(limit: Self.largestInput) }
    advance()
  }

  /// Takes what the store is to execute, at one moment. None, if there is nothing to execute now.
  func takeCommands() -> [CountingStore.Command] {
    defer { commands = [] }
    return commands
  }

  /// Handles what came of these commands.
  func end(_ outcome: StoreOutcome) {
    guard let pending else { return }
    self.pending = nil
    switch outcome {
    case .done(let results): end(pending, with: results)
    case .refused(let reason): fail(pending, .error("ERR \(reason)"))
    case .unknown: fail(pending, .error("UNKNOWN \(StoreFailure.unknown)"))
    }
    advance()
  }

  /// Takes the order that is to be carried out.
  func takeOrder() -> Order? {
    defer { order = nil }
    return order
  }

  /// Handles the outcome of an order.
  func end(_ outcome: OrderOutcome) {
    guard case .order? = pending else { return }
    pending = nil
    reply(outcome.kind == .done ? .text(outcome.text) : .error("\(outcome.kind.rawValue) \(outcome.text)"))
    advance()
  }

  /// Sends the replies so far, and goes on with the commands that had to wait for that.
  func flush() {
    repeat {
      connection.send(replies)
      replies = []
      connection.flush()
      if isHeldBack, connection.backlog < Self.largestBacklog { advance() }
    } while !replies.isEmpty
    if isEnding, connection.backlog == 0 { connection.close() }
  }

  // MARK: Commands

  /// Begins the next commands, as long as the store executes none, and the client takes its replies.
  private func advance() {
    while !isWaiting, !isEnding {
      isHeldBack = connection.backlog + replies.count >= Self.largestBacklog
      guard !isHeldBack else { return }
      guard let command = takeCommand() else {
        isEnding = connection.hasEnded
        return
      }
      switch command {
      case .task(.last(let commands, let reply)): beginAll(after: commands, reply)
      case .task(let task): begin(task)
      case .reply(let reply): self.reply(reply)
      case .order(let order):
        self.order = order
        pending = .order
      case .hello(let version):
        self.version = version ?? self.version
        reply(.map([.text("server"), .text("raft"), .text("proto"), .integer(self.version)]))
      case .select(let group):
        if (0..<groups).contains(group) { self.group = group }
        reply(self.group == group ? .ok : .error("ERR DB index is out of range: the last group is \(groups - 1)"))
      case .quit:
        reply(.ok)
        isEnding = true
      case .invalid(let reason):
        reply(.error("ERR Protocol error: \(reason)"))
        (isEnding, isInvalid) = (true, true)
      }
    }
  }

  /// The next command that has arrived completely.
  private func takeCommand() -> RedisCommand? {
    if let next {
      self.next = nil
      return next
    }
    do throws(RedisRequest.ProtocolError) {
      while let (request, count) = try RedisRequest.first(in: connection.input) {
        connection.remove(count)
        if !request.words.isEmpty { return RedisCommand(request) }
      }
    } catch {
      return .invalid(error.description)
    }
    return connection.input.count >= Self.largestInput ? .invalid("too big request") : nil
  }

  /// Begins a command, together with those that have arrived after it and need a single step, too.
  private func beginAll(after first: [CountingStore.Command], _ reply: @escaping ([StoreResult]) -> RedisReply) {
    var commands = first
    var replies = [PendingReply(count: first.count, reply: reply)]
    while replies.count < Self.longestBatch, commands.count < Self.mostParts, let more = takeCommand() {
      guard case .task(.last(let others, let reply)) = more else {
        next = more
        break
      }
      commands += others
      replies.append(PendingReply(count: others.count, reply: reply))
    }
    call(commands, .replies(replies))
  }

  private func begin(_ task: RedisTask) {
    switch task {
    case .last(let commands, let reply): call(commands, .replies([PendingReply(count: commands.count, reply: reply)]))
    case .next(let command, let step): call([command], .step(step))
    }
  }

  private func call(_ commands: [CountingStore.Command], _ pending: Pending) {
    guard !commands.isEmpty else { return end(pending, with: []) }
    self.pending = pending
    self.commands = commands
  }

  /// Whether the store executes commands of this client now.
  private var isWaiting: Bool { if case nil = pending { false } else { true } }

  private func reply(_ reply: RedisReply) { reply.encode(version: version, into: &replies) }

  // MARK: Results

  private func end(_ pending: Pending, with results: ArraySlice<StoreResult?>) {
    // Only a value that was read can be missing. So nothing has changed where the reply is an error.
    let missing = RedisReply.error("ERR the results together are too long")
    switch pending {
    case .order: break
    case .step(let step): if case let result?? = results.first { begin(step(result)) } else { reply(missing) }
    case .replies(let replies):
      var rest = results
      for pending in replies {
        let own = rest.prefix(pending.count).compactMap(\.self)
        reply(own.count == pending.count ? pending.reply(own) : missing)
        rest = rest.dropFirst(pending.count)
      }
    }
  }

  private func fail(_ pending: Pending, _ error: RedisReply) {
    switch pending {
    case .step, .order: reply(error)
    case .replies(let replies): for _ in replies { reply(error) }
    }
  }
}
