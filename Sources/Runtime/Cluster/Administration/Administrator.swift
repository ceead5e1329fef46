/// An administrator's connection to a server, from another process.
public struct Administrator {
  private let connection: Connection
  private let address: Address
  private let password: Password?
  /// How long the administrator waits for a server to reply at all, and then for the outcome of an order.
  private let patience: (reply: Duration, outcome: Duration)

  /// A server says after a minute that there is no outcome yet.
  private static let commandTimeout = Duration.seconds(90)
  /// How long one of several servers may take to reply, and how long a cluster may take to elect a leader.
  private static let maxSilence = Duration.seconds(3), maxElectionTime = Duration.seconds(10)

  /// Connects to a server's port for Redis clients, to wait so long for a reply at most.
  ///
  /// - Throws: `ClusterFailure`, if the address cannot be used.
  public init(at address: Address, patience: Duration = .seconds(90)) throws(ClusterFailure) {
    try self.init(at: address, password: nil, patience: patience)
  }

  /// Connects to a server that may have a password. Like any Redis client, this one sends the password in plain text.
  ///
  /// - Throws: `ClusterFailure`, if the address cannot be used.
  public init(at address: Address, password: Password?, patience: Duration = .seconds(90)) throws(ClusterFailure) {
    try self.init(at: address, password: password, patience: (patience, patience))
  }

  private init(
    at address: Address, password: Password?, patience: (reply: Duration, outcome: Duration)
  ) throws(ClusterFailure) {
    (self.address, self.password, self.patience) = (address, password, patience)
    guard let socket = Socket.connecting(to: try address.resolved()) else {
      throw ClusterFailure("cannot make a socket for \(address)")
    }
    connection = Connection(socket)
  }

  /// Has a cluster carry an order out, which is the words after `RAFT`.
  ///
  /// What is for the leader can be sent to any server. So the next one is asked if a server does not reply, and all are
  /// asked again while the cluster elects a leader. Any other order is about the first of these servers.
  ///
  /// - Throws: `ClusterFailure`, if no server replies. Then the order was not sent.
  public static func execute(
    _ words: [String], in group: Int = 0, atOneOf addresses: [Address]
  ) throws(ClusterFailure) -> AdminResult {
    try execute(words, in: group, atOneOf: addresses, password: nil)
  }

  /// The same for a cluster that may have a password.
  ///
  /// - Throws: `ClusterFailure`, if no server replies. Then the order was not sent.
  public static func execute(
    _ words: [String], in group: Int = 0, atOneOf addresses: [Address], password: Password?
  ) throws(ClusterFailure) -> AdminResult {
    guard AdminCommand(words)?.isForLeader == true else {
      guard let first = addresses.first else { throw ClusterFailure("no server is named") }
      return try Administrator(at: first, password: password).execute(words, in: group)
    }
    let end = MonotonicInstant.now + maxElectionTime
    while true {
      var latest: AdminResult?
      for address in addresses {
        let administrator = try? Administrator(
          at: address, password: password, patience: (maxSilence, commandTimeout))
        guard let outcome = try? administrator?.execute(words, in: group) else { continue }
        guard outcome.kind == .tooEarly else { return outcome }
        latest = outcome
      }
      guard let latest else {
        throw ClusterFailure("no server replies at \(addresses.map(\.description).joined(separator: ", "))")
      }
      guard MonotonicInstant.now < end else { return latest }
      sleep(for: .milliseconds(100))
    }
  }

  /// Has the server carry an order out, or hand it to its leader, and waits for the outcome.
  ///
  /// - Throws: `ClusterFailure`, if the server does not reply. Then the order was not sent.
  public func execute(_ words: [String], in group: Int = 0) throws(ClusterFailure) -> AdminResult {
    func request(_ words: [String]) -> RedisReply { .array(words.map(RedisReply.text)) }
    let authentication = password.map { RedisReply.array([.text("AUTH"), .bulk($0.bytes)]) }
    for preparation in [authentication, request(["SELECT", "\(group)"])].compactMap(\.self) {
      guard let answer = reply(to: preparation, within: patience.reply) else {
        throw ClusterFailure("no server replies at \(address)")
      }
      guard answer.kind == .done else { return answer }
    }
    return reply(to: request(["RAFT"] + words), within: patience.outcome)
      ?? .unknown("the server at \(address) has not said what has become of the order")
  }

  /// The former name of `execute(_:in:atOneOf:)`.
  @available(*, deprecated, renamed: "execute(_:in:atOneOf:)")
  public static func carryOut(
    _ words: [String], in group: Int = 0, atOneOf addresses: [Address]
  ) throws(ClusterFailure) -> AdminResult {
    try execute(words, in: group, atOneOf: addresses)
  }

  /// The former name of `execute(_:in:atOneOf:password:)`.
  @available(*, deprecated, renamed: "execute(_:in:atOneOf:password:)")
  public static func carryOut(
    _ words: [String], in group: Int = 0, atOneOf addresses: [Address], password: Password?
  ) throws(ClusterFailure) -> AdminResult {
    try execute(words, in: group, atOneOf: addresses, password: password)
  }

  /// The former name of `execute(_:in:)`.
  @available(*, deprecated, renamed: "execute(_:in:)")
  public func carryOut(_ words: [String], in group: Int = 0) throws(ClusterFailure) -> AdminResult {
    try execute(words, in: group)
  }

  /// How the server is, in lines of names and values.
  ///
  /// - Throws: `ClusterFailure`, if it does not say so.
  public func status() throws(ClusterFailure) -> String {
    let outcome = try execute(["STATUS"])
    guard outcome.kind == .done else { throw ClusterFailure(outcome.text) }
    return outcome.text
  }

  /// The reply to a command. Nil, if there is none within some time, or the connection breaks.
  private func reply(to command: RedisReply, within patience: Duration) -> AdminResult? {
    let end = MonotonicInstant.now + patience
    connection.send { command.encode(version: 2, into: &$0) }
    while MonotonicInstant.now < end, connection.isOpen {
      connection.flush()
      var sockets = WatchedSockets()
      sockets.add(connection.socket, toWrite: connection.backlog > 0)
      sockets.wait(until: end)
      connection.receive(limit: 1 << 20)
      if let reply = takeReply() { return reply }
    }
    return nil
  }

  /// The reply, if it has arrived: a byte string, a line, or an error, which begins with its kind.
  private func takeReply() -> AdminResult? {
    guard let end = connection.input.firstIndex(of: 0x0A) else { return nil }
    let line = String(decoding: connection.input[..<end], as: UTF8.self).filter { !$0.isNewline }
    let rest = connection.input[(end + 1)...]
    if line.hasPrefix("-") || line.hasPrefix("+") { connection.remove(connection.input.count - rest.count) }
    if line.hasPrefix("-NOAUTH") { return .failed("the server at \(address) requires a password (--password-file)") }
    if line.hasPrefix("-") {
      let kind = AdminResult.Kind(rawValue: String(line.dropFirst().prefix { $0 != " " }))
      return AdminResult(kind: kind ?? .failed, text: String(line.drop { $0 != " " }.dropFirst()))
    }
    if line.hasPrefix("+") { return .done(String(line.dropFirst())) }
    guard let length = Int(line.dropFirst()), length >= 0, rest.count - 2 >= length else { return nil }
    defer { connection.remove(connection.input.count - rest.count + length + 2) }
    return .done(String(decoding: rest.prefix(length), as: UTF8.self).replacing("\r\n", with: "\n"))
  }
}
