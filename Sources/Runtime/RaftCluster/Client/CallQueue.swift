import Cluster
import Vocabulary

/// A client's pending calls and its channels. It is not thread-safe; `ClientLoop` guards it with a lock.
final class CallQueue {
  private let cluster: KnownCluster
  private let maxCalls: Int
  /// A channel is created for the first call of its kind.
  private var channels: [PendingCall.Kind: any Channel] = [:]
  private(set) var calls: [Int: PendingCall] = [:]
  /// The calls whose tasks have yet to be resumed.
  private var ended: [PendingCall] = []
  /// No call's deadline is earlier than this.
  private var nextExpiry: MonotonicInstant?
  private(set) var isStopped = false

  init(for cluster: KnownCluster, maxCalls: Int) {
    self.cluster = cluster
    self.maxCalls = maxCalls
  }

  // MARK: Calls

  /// Queues a call, and sends it at once if its channel is idle.
  func add(
    _ id: Int, _ kind: PendingCall.Kind, _ request: [UInt8], deadline: MonotonicInstant,
    continuation: CheckedContinuation<PendingCall.Outcome, Never>
  ) {
    let call = PendingCall(kind, request, deadline: deadline, continuation: continuation) { [unowned self] call in
      calls[id] = nil
      ended.append(call)
    }
    guard !isStopped else { return call.fail(.stopped) }
    // The cancellation handler may have run before the call was queued.
    guard !Task.isCancelled else { return call.fail(.cancelled) }
    guard .now < deadline else { return call.fail(.timedOut("its deadline had already passed")) }
    guard calls.count < maxCalls else { return call.fail(.queueFull) }
    calls[id] = call
    nextExpiry = earlier(nextExpiry, deadline)
    let channel = channel(for: kind)
    // Without a leader, nothing else removes the calls that have timed out or been cancelled.
    if channel.waiting.count / 2 > calls.count { channel.waiting.removeAll { $0.hasEnded } }
    channel.waiting.append(call)
    channel.advance()
  }

  private func channel(for kind: PendingCall.Kind) -> any Channel {
    if let channel = channels[kind] { return channel }
    let servers = ServerConnections(to: cluster)
    let channel: any Channel =
      switch kind {
      case .command: BatchChannel(.commands, servers)
      case .query: BatchChannel(.queries, servers)
      case .change: AdminChannel(servers, target: nil)
      case .status(let id): AdminChannel(servers, target: id)
      }
    channels[kind] = channel
    return channel
  }

  func cancel(_ id: Int) { calls[id]?.fail(.cancelled) }

  /// Fails all calls, now and later, and closes the connections.
  func stop() {
    isStopped = true
    for call in calls.values { call.fail(.stopped) }
    channels = [:]
  }

  /// Removes and returns the outcomes of the calls that have ended.
  func takeOutcomes() -> [(CheckedContinuation<PendingCall.Outcome, Never>, PendingCall.Outcome)] {
    defer { ended.removeAll(keepingCapacity: true) }
    return ended.compactMap { call in call.outcome.map { (call.continuation, $0) } }
  }

  // MARK: Events

  /// The earliest time at which `handle` must be called even without input.
  var deadline: MonotonicInstant? {
    channels.values.reduce(nextExpiry) { earlier($0, earlier($1.retry, $1.servers.deadline)) }
  }

  /// Whether a socket has yet to accept part of a request.
  var hasBacklog: Bool { channels.values.contains { $0.servers.hasBacklog } }

  func watch(_ sockets: inout WatchedSockets) {
    for channel in channels.values { channel.servers.watch(&sockets) }
  }

  /// Handles the responses and deadlines, and sends the next requests.
  func handle(_ sockets: WatchedSockets) {
    for channel in channels.values {
      for (frame, server) in channel.servers.receive(sockets) { channel.receive(frame, from: server) }
      guard channel.servers.isRefusedByAll, let reason = channel.servers.refusal else { continue }
      for call in channel.waiting { call.fail(.refused(reason)) }
    }
    expireCalls(at: .now)
    for channel in channels.values { channel.advance() }
  }

  private func expireCalls(at now: MonotonicInstant) {
    guard let expiry = nextExpiry, expiry <= now else { return }
    for call in calls.values where call.deadline <= now {
      call.fail(.timedOut(channel(for: call.kind).timeoutDescription))
    }
    nextExpiry = calls.values.lazy.map(\.deadline).min()
  }
}
