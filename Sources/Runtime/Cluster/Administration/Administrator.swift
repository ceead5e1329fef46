/// A blocking client that sends admin commands to a server's Redis port.
public struct Administrator {
  private let connection: Connection
  private let address: Address
  /// The resolved addresses that have failed, and the one in use.
  private let attempts: String
  private let password: Password?
  /// The timeout for each reply.
  private let timeout: Duration

  /// Connects to a server's Redis port. As with any Redis client, the password is sent in plain text.
  ///
  /// - Throws: `ClusterFailure` if the address cannot be resolved or the connection cannot be opened.
  public init(at address: Address, password: Password? = nil, timeout: Duration = .seconds(90)) throws(ClusterFailure) {
    self.address = address
    self.password = password
    self.timeout = timeout
    var failures: [String] = []
    let candidates = try address.allResolved()
    for (index, candidate) in candidates.enumerated() {
      do {
        let socket = try Socket.startConnecting(to: candidate)
        // A failure of the last address is reported by the first command.
        if index < candidates.count - 1 { try socket.awaitConnection(atMost: min(timeout, Peer.connectTimeout)) }
        connection = Connection(socket)
        attempts = failures.map { "\($0); " }.joined() + "at \(candidate)"
        return
      } catch {
        failures.append("at \(candidate): \(error)")
      }
    }
    throw ClusterFailure("no response from \(address) (\(failures.joined(separator: "; ")))")
  }

  /// Executes a command in one group.
  static func execute(
    _ arguments: [String], inGroup group: Int, atOneOf addresses: [Address], password: Password?,
    onRetry: (String) -> Void
  ) throws(ClusterFailure) -> AdminResult {
    guard let first = addresses.first else { throw ClusterFailure("no server address was given") }
    let command = AdminCommand(arguments)
    let deadline = MonotonicInstant.now + (command?.timeout ?? .zero)
    guard let command, command.isForLeader else {
      return try Administrator(at: first, password: password).execute(arguments, in: group, until: deadline, onRetry)
    }
    var call = AdminCall(command)
    while true {
      var failures: [String] = []
      for address in addresses {
        var step: AdminCall.Step?
        do {
          let server = try Administrator(at: address, password: password, timeout: AdminCall.resultTimeout)
          step = try server.attempt(&call, arguments, in: group)
        } catch { failures.append("\(error)") }
        if case .end(let result)? = step { return result }
        guard let retryReason = call.retryReason else { continue }
        guard MonotonicInstant.now < deadline else { return call.resultAtDeadline }
        onRetry(retryReason)
        if case .retry(let delay)? = step { sleep(for: delay) } else { sleep(for: AdminCall.retryInterval) }
      }
      // If no server has ever responded, the addresses are probably wrong.
      guard call.retryReason != nil else { throw ClusterFailure(failures.joined(separator: "\n")) }
    }
  }

  /// Makes one attempt at a command for the leader. Throws only if the command was not sent.
  private func attempt(
    _ call: inout AdminCall, _ arguments: [String], in group: Int
  ) throws(ClusterFailure) -> AdminCall.Step {
    let step = call.receive(status: try execute(AdminCommand.status.arguments, in: group))
    return step == .send ? call.receive(result: try execute(arguments, in: group)) : step
  }

  /// Repeats a command for this server while its obstacle is temporary.
  private func execute(
    _ arguments: [String], in group: Int, until deadline: MonotonicInstant, _ onRetry: (String) -> Void
  ) throws(ClusterFailure) -> AdminResult {
    while true {
      let result = try execute(arguments, in: group)
      guard result.kind == .tooEarly, MonotonicInstant.now < deadline else { return result }
      onRetry(result.text)
      // Each attempt at a snapshot serializes the whole state.
      sleep(for: .seconds(1))
    }
  }

  /// Sends an admin command and waits for its result. The server forwards the command to the leader if necessary.
  ///
  /// - Throws: `ClusterFailure` if the server does not respond. In that case the command was not sent.
  public func execute(_ arguments: [String], in group: Int = 0) throws(ClusterFailure) -> AdminResult {
    func request(_ arguments: [String]) -> RedisReply { .array(arguments.map(RedisReply.text)) }
    let authentication = password.map { RedisReply.array([.text("AUTH"), .bulk($0.bytes)]) }
    for setupCommand in [authentication, request(["SELECT", "\(group)"])].compactMap(\.self) {
      guard let answer = reply(to: setupCommand) else {
        throw ClusterFailure("no response from \(address) (\(attempts): \(connection.closeReason))")
      }
      guard answer.kind == .done else { return answer }
    }
    return reply(to: request(["RAFT"] + arguments))
      ?? .unknown("the server at \(address) did not report a result; the command may still take effect")
  }

  /// Returns the server's status as `name:value` lines.
  ///
  /// - Throws: `ClusterFailure` if the server does not respond or returns an error.
  public func status() throws(ClusterFailure) -> String {
    let outcome = try execute(["STATUS"])
    guard outcome.kind == .done else { throw ClusterFailure(outcome.text) }
    return outcome.text
  }

  /// Sends a command and waits for the reply. Returns nil on a timeout or a broken connection.
  private func reply(to command: RedisReply) -> AdminResult? {
    let deadline = MonotonicInstant.now + timeout
    connection.send { command.encode(version: 2, into: &$0) }
    while MonotonicInstant.now < deadline, connection.isOpen {
      connection.flush()
      var sockets = WatchedSockets()
      sockets.add(connection.socket, toWrite: connection.backlog > 0)
      sockets.wait(until: deadline)
      connection.receive(limit: 1 << 20)
      if let reply = takeReply() { return reply }
    }
    // A late reply must not be mistaken for the next command's.
    if connection.isOpen { connection.close(because: "the server did not reply in time") }
    return nil
  }

  /// Parses a bulk string, a simple string or an error from the input. Returns nil if the reply is incomplete.
  private func takeReply() -> AdminResult? {
    guard let end = connection.input.firstIndex(of: 0x0A) else { return nil }
    let line = String(decoding: connection.input[..<end], as: UTF8.self).filter { !$0.isNewline }
    let rest = connection.input[(end + 1)...]
    if line.hasPrefix("-") || line.hasPrefix("+") { connection.consume(connection.input.count - rest.count) }
    if line.hasPrefix("-NOAUTH") { return .failed("the server at \(address) requires a password (--password-file)") }
    if line.hasPrefix("-") {
      let kind = AdminResult.Kind(rawValue: String(line.dropFirst().prefix { $0 != " " }))
      return AdminResult(kind: kind ?? .failed, text: String(line.drop { $0 != " " }.dropFirst()))
    }
    if line.hasPrefix("+") { return .done(String(line.dropFirst())) }
    guard let length = Int(line.dropFirst()), length >= 0, rest.count - 2 >= length else { return nil }
    defer { connection.consume(connection.input.count - rest.count + length + 2) }
    return .done(String(decoding: rest.prefix(length), as: UTF8.self).replacing("\r\n", with: "\n"))
  }
}
