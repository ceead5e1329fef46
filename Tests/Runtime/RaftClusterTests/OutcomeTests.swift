import Cluster
import TestTraits
import Testing
import Vocabulary

@testable import RaftCluster

/// A client must report each failed call either as certainly not executed, or as having an unknown outcome. In a
/// retried batch, an empty call stands for one that the client has withdrawn.
@Suite("Whether a failed call was executed", .deadline)
struct OutcomeTests {
  @Test("a cancelled command is unknown once it is sent, and retries omit it")
  func cancellation() async throws {
    let server = try ScriptedServer()
    let sent = server.submitFromClient("sent")
    #expect(try await server.nextBatch().calls.map(\.isEmpty) == [false])
    let queued = server.submitFromClient("queued")
    try await waitUntil { server.client.loop.pendingCalls == 2 }
    for task in [queued, sent] { task.cancel() }
    await #expect(throws: RaftError.outcomeUnknown(.cancelled)) { try await sent.value }
    await #expect(throws: RaftError.notExecuted(.cancelled)) { try await queued.value }
    try await waitUntil { try await server.nextBatch().calls == [[]] }
  }

  @Test("a command that times out after it was sent is unknown, and one behind it is not executed")
  func deadline() async throws {
    let expected = RaftError.Cause.timedOut("no leader replied")
    var server = try ScriptedServer()
    var timeout = Duration.seconds(1)
    var sent = server.submitFromClient("sent", timeout: timeout)
    // On a busy machine, the command can time out before it is sent.
    var limit = LoopLimit(6)
    while try await server.nextBatch().calls.isEmpty {
      try limit.check()
      server = try ScriptedServer()
      timeout = timeout * 4
      sent = server.submitFromClient("sent", timeout: timeout)
    }
    let queued = server.submitFromClient("queued", timeout: .seconds(1))
    await #expect(throws: RaftError.notExecuted(expected)) { try await queued.value }
    await #expect(throws: RaftError.outcomeUnknown(expected)) { try await sent.value }
    server.disconnect()
  }

  @Test("a timeout names the backlog as its cause only while the leader keeps replying")
  func backlog() async throws {
    let server = try ScriptedServer()
    func timesOut(_ reason: String) async -> Bool {
      guard case .failure(let error) = await server.submitFromClient("late", timeout: .milliseconds(20)).result else {
        return false
      }
      return error as? RaftError == .notExecuted(.timedOut(reason))
    }
    let calls = (0..<1000).map { server.submitFromClient("\($0)") }
    defer { for call in calls { call.cancel() } }
    try await waitUntil { server.client.loop.pendingCalls == calls.count }

    var number = UInt64(0)
    var limit = LoopLimit(6)
    repeat {
      try limit.check()
      let batch = try await server.nextBatch(after: number)
      number = batch.number
      server.respond(.done(Batch(batch.calls.map { _ in Array(#""ok""#.utf8) }).bytes), to: number)
    } while await !timesOut("the leader is busy with earlier calls")
    try await waitUntil { await timesOut("no leader replied") }
  }

  /// What happens between a command's first transmission and the rejection of its retransmission.
  enum Interruption: CaseIterable { case redirect, busy, reconnection }

  @Test(
    "a rejection is inconclusive if an earlier transmission may have been accepted",
    arguments: [
      (Response.Answer.expired, RaftError.Cause.other("the session expired")),
      (.refused("no"), .refused("the leader refused it: no")),
    ],
    Interruption.allCases)
  func rejectedRetransmission(rejection: (answer: Response.Answer, cause: RaftError.Cause), interruption: Interruption)
    async throws
  {
    let server = try ScriptedServer()
    let call = server.submitFromClient("a")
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
    let call = server.submitFromClient("a")
    _ = try await server.nextBatch()
    server.respond(.refused("no"), to: try await server.nextBatch().number)
    await #expect(throws: RaftError.notExecuted(.refused("the leader refused it: no"))) { try await call.value }
  }

  @Test("a refusal is not conclusive if a retry has omitted a command, which may have been the invalid one")
  func changedRetry() async throws {
    let server = try ScriptedServer()
    let first = server.submitFromClient("first")
    let previousNumber = try await server.nextBatch().number
    let kept = server.submitFromClient("kept")
    let cancelled = server.submitFromClient("cancelled")
    try await waitUntil { server.client.loop.pendingCalls == 3 }
    server.respond(.done(Batch([Array(#""ok""#.utf8)]).bytes), to: previousNumber)
    _ = try await first.value
    let number = try await server.nextBatch(after: previousNumber).number
    cancelled.cancel()
    try await waitUntil { try await server.nextBatch().calls.contains([]) }
    server.respond(.refused("no"), to: number)
    await #expect(throws: RaftError.outcomeUnknown(.refused("the leader refused it: no"))) { try await kept.value }
  }

  @Test("a client resends its batch when a server announces a new leader")
  func newLeader() throws {
    let cluster = KnownCluster("test", running: .typed, at: [1: Address(host: "127.0.0.1", port: 1)], password: nil)
    // The channel sends a client's batches of commands, and its `caller` picks the server.
    let channel = BatchChannel(.commands, ServerConnections(to: cluster))
    channel.caller.call([], isBatched: false)
    #expect(channel.caller.takeRequest()?.to == 1)
    // S1 announces that S2 leads term 7.
    channel.receive(.adminCommand(["LEADER", "2", "7"], from: 1), from: 1)
    #expect(channel.caller.takeRequest()?.to == 2)
  }

  @Test("an idle client tests its session first, so it recovers even if that takes retries")
  func idle() async throws {
    let server = try ScriptedServer()
    func complete(_ call: Task<String, any Error>, after previousNumber: UInt64) async throws -> UInt64 {
      let (number, calls) = try await server.nextBatch(after: previousNumber)
      try #require(calls.count == 1)
      server.respond(.done(Batch([Array(#""ok""#.utf8)]).bytes), to: number)
      #expect(try await call.value == "ok")
      return number
    }
    let first = try await complete(server.submitFromClient("a"), after: 0)
    try await Task.sleep(for: BatchChannel.maxIdleTime)
    let call = server.submitFromClient("b")
    #expect(try await server.nextBatch(after: first).calls == [])
    let emptyBatchNumber = try await server.nextBatch(after: first).number
    server.respond(.expired, to: emptyBatchNumber)
    _ = try await complete(call, after: emptyBatchNumber)
  }

  @Test("a change whose result is lost is retried, and succeeds if it has completed", arguments: [true, false])
  func lostResult(disconnects: Bool) async throws {
    let server = try ScriptedServer()
    let change = server.requestAdditionFromClient(of: 2)
    #expect(try await server.nextAdminCommand(answeringStatusWith: [1]) == ["ADD", "2"])
    if disconnects { server.disconnect() }
    try await server.refuseChanges(answeringStatusWith: [1, 2])
    try await change.value
  }

  @Test("a change stays unknown after one unknown attempt")
  func staysUnknown() async throws {
    let server = try ScriptedServer()
    let change = server.requestAdditionFromClient(of: 2)
    for result in [AdminResult.unknown("deposed"), .failed("no"), .tooEarly("no leader")] {
      #expect(try await server.nextAdminCommand(answeringStatusWith: [1]) == ["ADD", "2"])
      server.send(.adminResult(result, to: 1))
    }
    #expect(try await server.nextAdminCommand() == ["STATUS"])
    change.cancel()
    await #expect(throws: RaftError.outcomeUnknown(.cancelled)) { try await change.value }
  }

  @Test("a change is not sent to a server that does not respond")
  func pausedServer() async throws {
    let server = try ScriptedServer()
    let change = server.requestAdditionFromClient(of: 2)
    for _ in 1...2 { #expect(try await server.nextAdminCommand() == ["STATUS"]) }
    change.cancel()
    await #expect(throws: RaftError.notExecuted(.cancelled)) { try await change.value }
  }

  @Test("a status call is retried if its connection breaks")
  func lostStatus() async throws {
    let server = try ScriptedServer()
    let status = Task { [client = server.client] in try await client.status(of: 1, timeout: TestService.timeout) }
    _ = try await server.nextAdminCommand()
    server.disconnect()
    try await server.refuseChanges(answeringStatusWith: [1, 2])
    #expect(try await status.value.voters == [1, 2])
  }
}
