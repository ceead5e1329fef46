import Cluster
import TestTraits
import Testing
import Vocabulary

@testable import RaftCluster

/// A server whose responses the test chooses. It opens sessions by itself.
private final class ScriptedServer {
  private let listener: Socket
  private var connection: Connection?
  private var sessions: UInt64 = 0
  let client: RaftClient<Journal>

  init() throws {
    listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    client = try RaftClient(of: [1: Address(host: "127.0.0.1", port: listener.port)], in: "test")
  }

  func append(_ text: String, timeout: Duration = TestService.timeout) -> Task<String, any Error> {
    Task { [client] in try await client.submit(.append(text), timeout: timeout) }
  }

  func add(_ id: ServerID) -> Task<Void, any Error> {
    Task { [client] in try await client.changeMembership(.add(id), timeout: TestService.timeout) }
  }

  func send(_ frame: PeerFrame) {
    connection?.send(frame.bytes)
    connection?.flush()
  }

  func respond(_ answer: Response.Answer, to number: UInt64) {
    send(.response(Response(to: number, answer, members: [1], asOf: .zero), to: 1))
  }

  func disconnect() { connection = nil }

  /// Waits for a frame that `select` accepts, and discards those before it.
  func next<Value>(_ select: (PeerFrame) throws -> Value?) async throws -> Value {
    var value: Value?
    try await until {
      value = try poll(select)
      return value != nil
    }
    return try #require(value)
  }

  private func poll<Value>(_ select: (PeerFrame) throws -> Value?) throws -> Value? {
    var value: Value?
    if let socket = listener.accepted() { connection = Connection(socket) }
    connection?.receive(limit: 1 << 22)
    while value == nil, let (frame, count) = try PeerFrame.first(in: connection?.input ?? []) {
      connection?.consume(count)
      if case .clientGreeting = frame { send(.addresses([])) }
      if case .request(let request, _, _) = frame, request.call == .open {
        sessions += 1
        respond(.opened(Index(sessions)), to: request.number)
      }
      value = try select(frame)
    }
    return value
  }

  /// Waits for an admin command. If `voters` is given, it answers and skips status requests.
  func nextCommand(voters: ServerSet?) async throws -> [String] {
    try await next { frame in
      guard case .adminCommand(let words, _, _) = frame else { return nil }
      guard words == ["STATUS"], let voters else { return words }
      sendStatus(voters: voters)
      return nil
    }
  }

  func sendStatus(voters: ServerSet) {
    let numbers = "term last_term last_index commit_index snapshot_term snapshot_index configuration_index"
    let fields = numbers.split(separator: " ").map { "\($0):1\n" }.joined()
    send(.adminResult(.done(fields + "leader:S1\nconfiguration:\(voters)"), to: 1))
  }

  /// Refuses every admin command until the client has no call left.
  func refuseCommands(voters: ServerSet) async throws {
    try await until {
      _ = try poll { frame -> Never? in
        guard case .adminCommand(let words, _, _) = frame else { return nil }
        if words == ["STATUS"] { sendStatus(voters: voters) } else { send(.adminResult(.failed("no"), to: 1)) }
        return nil
      }
      return client.loop.pendingCalls == 0
    }
  }

  /// Waits for a batch of commands with a number above `earlier`.
  func nextBatch(after earlier: UInt64 = 0) async throws -> (number: UInt64, calls: [[UInt8]]) {
    try await next { frame in
      guard case .request(let request, _, _) = frame, case .command(let bytes, _) = request.call else { return nil }
      return request.number > earlier ? (request.number, try CallBatch(decoding: bytes).calls) : nil
    }
  }
}

@Suite("Whether a failed call was executed", .deadline)
struct OutcomeTests {
  @Test("a cancelled command is unknown once it is sent, and retries omit it")
  func cancellation() async throws {
    let server = try ScriptedServer()
    let sent = server.append("sent")
    #expect(try await server.nextBatch().calls.map(\.isEmpty) == [false])
    let queued = server.append("queued")
    try await until { server.client.loop.pendingCalls == 2 }
    for task in [queued, sent] { task.cancel() }
    await #expect(throws: RaftError.outcomeUnknown(.cancelled)) { try await sent.value }
    await #expect(throws: RaftError.notExecuted(.cancelled)) { try await queued.value }
    try await until { try await server.nextBatch().calls == [[]] }
  }

  @Test("a command that times out after it was sent is unknown, and one behind it is not executed")
  func deadline() async throws {
    let expected = RaftError.Cause.timedOut("no leader replied")
    var (server, timeout) = (try ScriptedServer(), Duration.seconds(1))
    var sent = server.append("sent", timeout: timeout)
    // On a busy machine, the command can time out before it is sent.
    var limit = LoopLimit(6)
    while try await server.nextBatch().calls.isEmpty {
      try limit.check()
      (server, timeout) = (try ScriptedServer(), timeout * 4)
      sent = server.append("sent", timeout: timeout)
    }
    let queued = server.append("queued", timeout: .seconds(1))
    await #expect(throws: RaftError.notExecuted(expected)) { try await queued.value }
    await #expect(throws: RaftError.outcomeUnknown(expected)) { try await sent.value }
    server.disconnect()
  }

  @Test("a timeout names the backlog as its cause only while the leader keeps replying")
  func backlog() async throws {
    let server = try ScriptedServer()
    func timesOut(_ reason: String) async -> Bool {
      guard case .failure(let error) = await server.append("late", timeout: .milliseconds(20)).result else {
        return false
      }
      return error as? RaftError == .notExecuted(.timedOut(reason))
    }
    let calls = (0..<1000).map { server.append("\($0)") }
    defer { for call in calls { call.cancel() } }
    try await until { server.client.loop.pendingCalls == calls.count }

    var (number, limit) = (UInt64(0), LoopLimit(6))
    repeat {
      try limit.check()
      let batch = try await server.nextBatch(after: number)
      number = batch.number
      server.respond(.done(Batch(batch.calls.map { _ in Array(#""ok""#.utf8) }).bytes), to: number)
    } while await !timesOut("the leader is busy with earlier calls")
    try await until { await timesOut("no leader replied") }
  }

  /// What comes between a command's first copy and the rejection of another.
  enum Interruption: CaseIterable { case redirect, busy, reconnection }

  @Test(
    "a rejection proves nothing if an earlier copy may have been accepted",
    arguments: [
      (Response.Answer.expired, RaftError.Cause.other("the session expired")),
      (.refused("no"), .refused("the leader refused it: no")),
    ],
    Interruption.allCases)
  func secondCopy(rejection: (answer: Response.Answer, cause: RaftError.Cause), interruption: Interruption) async throws
  {
    let server = try ScriptedServer()
    let call = server.append("a")
    let number = try await server.nextBatch().number
    switch interruption {
    case .redirect: server.respond(.redirected(to: nil), to: number)
    case .busy: server.respond(.busy, to: number)
    case .reconnection: server.disconnect()
    }
    _ = try await server.nextBatch()
    server.respond(rejection.answer, to: number)
    await #expect(throws: RaftError.outcomeUnknown(rejection.cause)) { try await call.value }
  }

  @Test("a slow server's refusal is conclusive, although the command was sent again")
  func slowRefusal() async throws {
    let server = try ScriptedServer()
    let call = server.append("a")
    _ = try await server.nextBatch()
    server.respond(.refused("no"), to: try await server.nextBatch().number)
    await #expect(throws: RaftError.notExecuted(.refused("the leader refused it: no"))) { try await call.value }
  }

  @Test("a refusal is not conclusive if a retry has omitted a command, which may have been the invalid one")
  func changedRetry() async throws {
    let server = try ScriptedServer()
    let first = server.append("first")
    let earlier = try await server.nextBatch().number
    let (kept, cancelled) = (server.append("kept"), server.append("cancelled"))
    try await until { server.client.loop.pendingCalls == 3 }
    server.respond(.done(Batch([Array(#""ok""#.utf8)]).bytes), to: earlier)
    _ = try await first.value
    let number = try await server.nextBatch(after: earlier).number
    cancelled.cancel()
    try await until { try await server.nextBatch().calls.contains([]) }
    server.respond(.refused("no"), to: number)
    await #expect(throws: RaftError.outcomeUnknown(.refused("the leader refused it: no"))) { try await kept.value }
  }

  @Test("a channel resends its request when a server announces a new leader")
  func newLeader() throws {
    let cluster = KnownCluster("test", running: .typed, at: [1: Address(host: "127.0.0.1", port: 1)], password: nil)
    let channel = BatchChannel(.commands, ServerConnections(to: cluster))
    channel.caller.call([], isBatched: false)
    #expect(channel.caller.takeRequest()?.to == 1)
    channel.receive(.adminCommand(["LEADER", "2", "7"], from: 1), from: 1)
    #expect(channel.caller.takeRequest()?.to == 2)
  }

  @Test("an idle client tests its session first, so it recovers even if that takes retries")
  func idle() async throws {
    let server = try ScriptedServer()
    func complete(_ call: Task<String, any Error>, after earlier: UInt64) async throws -> UInt64 {
      let (number, calls) = try await server.nextBatch(after: earlier)
      try #require(calls.count == 1)
      server.respond(.done(Batch([Array(#""ok""#.utf8)]).bytes), to: number)
      #expect(try await call.value == "ok")
      return number
    }
    let first = try await complete(server.append("a"), after: 0)
    try await Task.sleep(for: BatchChannel.maxIdleTime)
    let call = server.append("b")
    #expect(try await server.nextBatch(after: first).calls == [])
    let probe = try await server.nextBatch(after: first).number
    server.respond(.expired, to: probe)
    _ = try await complete(call, after: probe)
  }

  @Test("a change whose result is lost is retried, and succeeds if it has completed", arguments: [true, false])
  func lostResult(disconnects: Bool) async throws {
    let server = try ScriptedServer()
    let change = server.add(2)
    #expect(try await server.nextCommand(voters: [1]) == ["ADD", "2"])
    if disconnects { server.disconnect() }
    try await server.refuseCommands(voters: [1, 2])
    try await change.value
  }

  @Test("a change stays unknown after one unknown attempt")
  func staysUnknown() async throws {
    let server = try ScriptedServer()
    let change = server.add(2)
    for result in [AdminResult.unknown("deposed"), .failed("no"), .tooEarly("no leader")] {
      #expect(try await server.nextCommand(voters: [1]) == ["ADD", "2"])
      server.send(.adminResult(result, to: 1))
    }
    #expect(try await server.nextCommand(voters: nil) == ["STATUS"])
    change.cancel()
    await #expect(throws: RaftError.outcomeUnknown(.cancelled)) { try await change.value }
  }

  @Test("a change is not sent to a server that does not respond")
  func pausedServer() async throws {
    let server = try ScriptedServer()
    let change = server.add(2)
    for _ in 1...2 { #expect(try await server.nextCommand(voters: nil) == ["STATUS"]) }
    change.cancel()
    await #expect(throws: RaftError.notExecuted(.cancelled)) { try await change.value }
  }

  @Test("a status call is retried if its connection breaks")
  func lostStatus() async throws {
    let server = try ScriptedServer()
    let status = Task { [client = server.client] in try await client.status(of: 1, timeout: TestService.timeout) }
    _ = try await server.nextCommand(voters: nil)
    server.disconnect()
    try await server.refuseCommands(voters: [1, 2])
    #expect(try await status.value.voters == [1, 2])
  }
}
