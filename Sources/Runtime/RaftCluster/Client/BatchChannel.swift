import Cluster
import Vocabulary

/// Sends commands or queries in batches, through lesson 6's client.
///
/// That client finds the leader, retries, and numbers the requests of a session. It is given a placeholder, which is
/// replaced with the waiting calls only when a request is written to a connection. A call is therefore known not to
/// have been executed for as long as possible, and the calls that arrive during a request share the next one.
final class BatchChannel: Channel {
  let servers: ServerConnections
  var waiting: [PendingCall] = []
  private let kind: CallBatch.Kind
  let caller: StoreCaller
  /// The latest request, held until its server is connected.
  private var unsent: StoreRequest?
  /// The calls in the current request, or nil until it is first sent.
  private var batch: [PendingCall]?
  /// When the current batch was first sent.
  private var batchStart = MonotonicInstant.now
  private var limit = BatchLimit()
  /// When a leader last confirmed the session.
  private var lastConfirmation = MonotonicInstant.now
  /// Whether the latest response had results, and left other calls waiting.
  private var hasBacklog = false

  /// After this idle time, an empty batch precedes the next commands. It finds the leader and tests the session, so a
  /// lost quorum or an expired session cannot leave their outcome unknown.
  static let maxIdleTime = Duration.seconds(1)

  init(_ kind: CallBatch.Kind, _ servers: ServerConnections) {
    self.kind = kind
    self.servers = servers
    // Each call has its own deadline, so the requests are retried without limit.
    caller = StoreCaller(1, of: 0, at: servers.ids, ServiceSettings(attempts: nil))
  }

  var retry: MonotonicInstant? { caller.retry }

  var timeoutReason: String? {
    let isLeaderBusy = hasBacklog && .now - lastConfirmation < Self.maxIdleTime
    return isLeaderBusy ? "the leader is busy with earlier calls" : "no leader replied"
  }

  // MARK: Requests

  func advance() {
    if let retry, retry <= .now { _ = caller.retryTimerFired(connected: servers.connected) }
    if caller.isFree, waiting.contains(where: { !$0.hasEnded }) { caller.call([], isBatched: false) }
    while let next = caller.takeRequest() {
      unsent = next
      // Queries need no session, and opening one for each reader would evict the sessions of writers.
      guard kind == .queries, next.request.call == .open else { continue }
      _ = caller.receive(Response(to: next.request.number, .opened(.zero), members: [], asOf: .zero), from: next.to)
    }
    guard let (request, _, chosen, client) = unsent, let server = reachable(chosen) else { return }
    unsent = nil
    servers.send(.request(filled(request), from: client), to: server)
  }

  /// Returns the chosen server if it is connected, or else one that the lesson's client does not consider a member.
  /// That client learns the members only from responses, so all that it knows may have been replaced while it was idle.
  private func reachable(_ chosen: ServerID) -> ServerID? {
    if servers.isConnected(to: chosen) { return chosen }
    return Array(servers.connected.subtracting(caller.members)).randomElement()
  }

  /// Replaces a request's placeholder with the batch.
  private func filled(_ request: Request) -> Request {
    guard case .command(_, let session) = request.call else { return request }
    let isRetry = batch != nil
    if !isRetry { batchStart = .now }
    let batch = batch ?? (kind == .queries || .now - lastConfirmation < Self.maxIdleTime ? takeBatch() : [])
    self.batch = batch
    // Queries that may have overloaded one server are not all sent to the next.
    let count = isRetry && kind == .queries ? BatchLimit.range.lowerBound : batch.count
    // A retry omits the calls that have ended. The session executes only one copy, and all have the same layout.
    let calls = CallBatch(kind, batch.prefix(count).map { $0.hasEnded ? [] : $0.request })
    return Request(number: request.number, .command(calls.bytes, in: session))
  }

  private func takeBatch() -> [PendingCall] {
    waiting.removeAll { $0.hasEnded }
    var count = 0
    var size = 0
    for call in waiting.prefix(waiting.first?.needsOwnBatch == true ? 1 : limit.count) {
      guard size < CallBatch.fullSize else { break }
      call.isSent = true
      count += 1
      size += call.request.count
    }
    defer { waiting.removeFirst(count) }
    return Array(waiting.prefix(count))
  }

  // MARK: Responses

  func receive(_ frame: PeerFrame, from server: ServerID) {
    if let notice = Notice(frame) { return caller.receive(notice) }
    guard case .response(let response, _) = frame else { return }
    if case .opened = response.answer { lastConfirmation = .now }
    guard let outcome = caller.receive(response, from: server) else { return }
    let batch = batch ?? []
    self.batch = nil
    unsent = nil
    switch outcome {
    case .done(let bytes): deliver(bytes, to: batch)
    case .refused(let reason): handleRefusal(of: batch, reason)
    case .unknown where !caller.hasSession && servers.isRejectionConclusive: requeue(batch)
    case .unknown:
      let reason = response.answer == .expired ? "the session expired" : "the result was lost, and too large to keep"
      for call in batch { call.fail(.other(reason)) }
    }
  }

  private func deliver(_ response: [UInt8], to batch: [PendingCall]) {
    lastConfirmation = .now
    let results = (try? CallResult.all(in: response)) ?? []
    limit.record(results.count, in: .now - batchStart)
    hasBacklog = !results.isEmpty && (results.count < batch.count || !waiting.isEmpty)
    for (call, result) in zip(batch, results) {
      switch result {
      case .json(let json): call.succeed(with: json)
      case .unavailable(let reason): call.fail(.other(reason))
      }
    }
    // A response that is full, or has taken long, omits the remaining queries.
    if kind == .queries, !results.isEmpty { return requeue(batch.dropFirst(results.count)) }
    for call in batch { call.fail(.other("the response is not from a RaftNode")) }
  }

  /// Handles a leader that cannot decode a request.
  private func handleRefusal(of batch: [PendingCall], _ reason: String) {
    // An earlier copy may have reached a leader with a newer version of the service, which accepted it.
    if servers.isRejectionConclusive { for call in batch { call.isSent = false } }
    guard servers.isRejectionConclusive, batch.count > 1 else {
      // If even an empty batch is refused, the cluster runs a different kind of service.
      for call in batch.isEmpty ? waiting : batch { call.fail(.refused("the leader refused it: \(reason)")) }
      return
    }
    for call in batch { call.needsOwnBatch = true }
    requeue(batch)
  }

  /// Returns calls that were certainly not executed to the front of the queue.
  private func requeue(_ calls: some Collection<PendingCall>) {
    for call in calls { call.isSent = false }
    waiting.insert(contentsOf: calls, at: 0)
  }
}
