import Cluster
import Console
import Linearizability

/// The clients of a trial, and the history of their calls.
final class TrialLoad {
  private let cluster: TrialCluster
  private let clients: [TrialClient]
  private var history = History<KeyValueModel>()
  /// Each client's number of completed calls at the start of the round.
  private var completedAtRoundStart: [Int]
  /// Each history uses its own keys, so that it effectively starts with an empty store.
  private var historyNumber = 0
  private var lastValue = 0
  private var isIssuingCalls = true

  init(of count: Int, at cluster: TrialCluster) {
    self.cluster = cluster
    clients = (1...count).map { TrialClient($0, ports: cluster.redisPorts) }
    completedAtRoundStart = clients.map(\.completedCalls)
  }

  /// Whether every client has completed a call since the start of the round.
  var hasEveryClientCompletedCall: Bool { zip(clients, completedAtRoundStart).allSatisfy { $0.completedCalls > $1 } }

  func beginRound() { completedAtRoundStart = clients.map(\.completedCalls) }

  /// Runs the clients and links for `duration` or until `isDone` is true. If `description` describes the condition, a
  /// timeout is an error.
  func run(
    for duration: Duration, until isDone: (TrialLoad) -> Bool = { _ in false }, _ description: String? = nil
  ) throws {
    let end = MonotonicInstant.now + duration
    while !isDone(self) {
      guard MonotonicInstant.now < end else {
        guard let description else { return }
        try cluster.requireRunning()
        throw CommandError.failed("timed out after \(duration) waiting for \(description)")
      }
      do throws(ClusterFailure) { try pollOnce() } catch { throw CommandError.failed(error.description) }
    }
  }

  private func pollOnce() throws(ClusterFailure) {
    var sockets = WatchedSockets()
    cluster.watch(&sockets)
    for client in clients { client.watch(&sockets) }
    sockets.wait(until: .now + .milliseconds(2))
    cluster.advance(sockets)
    for client in clients {
      try client.advance(in: &history)
      if isIssuingCalls, client.isIdle { try client.call(randomOperation(), in: &history) }
    }
  }

  private static let keys = 1...10

  private func key(_ number: Int) -> String { "k\(historyNumber).\(number)" }

  private func randomOperation() -> TrialClient.Operation {
    let key = key(.random(in: Self.keys))
    lastValue += 1
    return switch Int.random(in: 0..<10) {
    case 0...3: (.get(key), "GET \(key)")
    case 4...6: (.put(key, "\(lastValue)"), "SET \(key) \(lastValue)")
    case 7: (.append(key, ",\(lastValue)"), "APPEND \(key) ,\(lastValue)")
    case 8: (.compareAndSwap(key, nil, "\(lastValue)"), "SET \(key) \(lastValue) NX")
    default: (.delete(key), "DEL \(key)")
    }
  }

  /// Waits for all pending calls and returns the history. It ends with a read of every key, which exposes a lost final
  /// write.
  func takeHistory(within timeout: Duration) throws -> History<KeyValueModel> {
    isIssuingCalls = false
    try run(for: timeout, until: { $0.clients.allSatisfy(\.isIdle) }, "pending calls to finish")
    for key in Self.keys.map(key) { try read(key, within: timeout) }
    defer {
      history = History()
      historyNumber += 1
      isIssuingCalls = true
    }
    return history
  }

  /// Sends a command while the clients keep running. Returns the reply in the form of `TrialReply.take`, or an
  /// empty string if the connection fails.
  func send(_ command: String, at port: UInt16) throws -> String {
    guard let socket = Socket.connecting(to: try Address(host: "127.0.0.1", port: port).resolved()) else { return "" }
    let connection = Connection(socket)
    connection.send(Array("\(command)\r\n".utf8))
    var reply: String?
    func isFinished(_: TrialLoad) -> Bool {
      connection.flush()
      connection.receive(limit: 1 << 20)
      reply = TrialReply.take(from: connection)
      return reply != nil || !connection.isOpen
    }
    // The server's own timeout for an admin command is one minute.
    try run(for: .seconds(90), until: isFinished, "a reply to \(command.prefix(40))")
    return reply ?? ""
  }

  /// Reads a key, retrying until a read succeeds.
  private func read(_ key: String, within timeout: Duration) throws {
    let reader = clients[0]
    let end = MonotonicInstant.now + timeout
    let completedBefore = reader.completedCalls
    while reader.completedCalls == completedBefore {
      try reader.call((.get(key), "GET \(key)"), in: &history)
      try run(for: end - .now, until: { _ in reader.isIdle }, "the final read of \(key)")
    }
  }
}
