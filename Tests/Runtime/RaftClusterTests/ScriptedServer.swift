import Cluster
import Testing
import Vocabulary

@testable import RaftCluster

/// A stub server whose responses the test chooses, and a client that is connected to it. It opens sessions
/// automatically.
final class ScriptedServer {
  private let listener: Socket
  private var connection: Connection?
  private var sessions: UInt64 = 0
  let client: RaftClient<TextList>

  init() throws {
    listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    client = try RaftClient(of: [1: Address(host: "127.0.0.1", port: listener.port)], in: "test")
  }

  /// Makes the client submit a command.
  func submitFromClient(_ text: String, timeout: Duration = TestService.timeout) -> Task<String, any Error> {
    Task { [client] in try await client.submit(.append(text), timeout: timeout) }
  }

  /// Makes the client request the addition of a server.
  func requestAdditionFromClient(of id: ServerID) -> Task<Void, any Error> {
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
    try await waitUntil {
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
  func nextAdminCommand(answeringStatusWith voters: ServerSet? = nil) async throws -> [String] {
    try await next { frame in
      guard case .adminCommand(let arguments, _, _) = frame else { return nil }
      guard arguments == ["STATUS"], let voters else { return arguments }
      sendStatus(voters: voters)
      return nil
    }
  }

  func sendStatus(voters: ServerSet) {
    let numericFields =
      "term last_term last_index commit_index known_commit_index known_commit_term snapshot_index configuration_index"
    let fields = numericFields.split(separator: " ").map { "\($0):1\n" }.joined()
    send(.adminResult(.done(fields + "leader:S1\nconfiguration:\(voters)"), to: 1))
  }

  /// Answers status requests, and refuses every other admin command, until the client has no call left.
  func refuseChanges(answeringStatusWith voters: ServerSet) async throws {
    try await waitUntil {
      _ = try poll { frame -> Never? in
        guard case .adminCommand(let arguments, _, _) = frame else { return nil }
        if arguments == ["STATUS"] { sendStatus(voters: voters) } else { send(.adminResult(.failed("no"), to: 1)) }
        return nil
      }
      return client.loop.pendingCalls == 0
    }
  }

  /// Waits for a batch of commands with a number above `previousNumber`.
  func nextBatch(after previousNumber: UInt64 = 0) async throws -> (number: UInt64, calls: [[UInt8]]) {
    try await next { frame in
      guard case .request(let request, _, _) = frame, case .command(let bytes, _) = request.call else { return nil }
      return request.number > previousNumber ? (request.number, try CallBatch(decoding: bytes).calls) : nil
    }
  }
}
