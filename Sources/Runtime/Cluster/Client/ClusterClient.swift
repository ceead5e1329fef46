import Vocabulary

/// A blocking client for a cluster that runs any state machine. Commands and results are bytes.
///
/// It runs lesson 6's `Client` over TCP. That client finds the leader with a route table, retries requests, and numbers
/// its calls within a session so that the cluster executes each command at most once.
///
/// A client makes one call at a time and is not thread-safe. Use one client per thread.
public final class ClusterClient {
  /// The maximum size of a command, in bytes.
  public static let maxCommandSize = PeerFrame.maxRequestLength - 1024

  private var caller: StoreCaller
  private let settings: ServiceSettings
  private let servers: ServerConnections
  /// Whether a request of the current call has been sent.
  private var hasSent = false
  /// The latest request, held until its server is connected.
  private var unsent: StoreRequest?
  /// When the previous call ended.
  private var lastCall = MonotonicInstant.now

  private static let maxUncheckedIdleTime = Duration.milliseconds(1)

  /// Creates a client for the servers at the given addresses. It connects on the first call.
  ///
  /// - Throws: `ClusterFailure` if `addresses` is empty.
  public convenience init(
    of addresses: [ServerID: Address], in cluster: String, group: Int = 0, password: Password? = nil,
    settings: ServiceSettings = NodeConfiguration.settings.service
  ) throws(ClusterFailure) {
    let known = KnownCluster(cluster, running: .byteLevel, at: addresses, password: password)
    try self.init(of: known, group: group, settings: settings)
  }

  init(of cluster: KnownCluster, group: Int, settings: ServiceSettings) throws(ClusterFailure) {
    guard !cluster.ids.isEmpty else { throw ClusterFailure("a client needs the address of at least one server") }
    self.settings = settings
    servers = ServerConnections(to: cluster)
    caller = StoreCaller(1, of: group, at: servers.ids, settings)
  }

  // MARK: Calls

  /// Executes a command on the cluster and returns the state machine's result.
  ///
  /// - Throws: `StoreFailure.refused` if the command was not executed, or `.unknown` if it may have been.
  public func execute(_ command: [UInt8]) throws(StoreFailure) -> [UInt8] {
    guard command.count <= Self.maxCommandSize else {
      throw .refused("a command can have at most \(Self.maxCommandSize) bytes, but this one has \(command.count)")
    }
    servers.cluster.prepare(for: command)
    return try execute(command, isBatched: false)
  }

  func execute(_ command: [UInt8], isBatched: Bool) throws(StoreFailure) -> [UInt8] {
    if caller.needsReplacement { resetSession() }
    // A request on a connection that closed while the client was idle would leave the outcome needlessly unknown.
    if .now - lastCall > Self.maxUncheckedIdleTime { _ = receive(until: .now) }
    defer { lastCall = .now }
    hasSent = false
    unsent = nil
    caller.call(command, isBatched: isBatched)
    var mayRetry = true
    while true {
      switch pollOnce() {
      case .done(let result)?: return result
      // An earlier copy may have reached a leader with another version of the service, which accepted it.
      case .refused? where hasSent && caller.hasSession && !servers.isRejectionConclusive: throw .unknown
      case .refused(let reason)?: throw .refused(hasSent ? reason : servers.refusal ?? reason)
      // The session had expired before the command arrived, so it is safe to repeat it in a new one.
      case .unknown? where mayRetry && !caller.hasSession && servers.isRejectionConclusive:
        mayRetry = false
        unsent = nil
        caller.call(command, isBatched: isBatched)
      case .unknown?: throw hasSent ? .unknown : .refused(servers.refusal ?? StoreFailure.noLeader)
      case nil:
        guard !hasSent, servers.isRefusedByAll, let reason = servers.refusal else { continue }
        resetSession()
        throw .refused(reason)
      }
    }
  }

  /// Starts a new session on new connections, so that a late response cannot be mistaken for one in the new session.
  private func resetSession() {
    caller = StoreCaller(caller.clientID, of: caller.group, at: servers.ids, settings)
    servers.reset()
  }

  // MARK: Events

  /// Sends the pending request, then waits for and handles one round of events. Returns the call's outcome if it has
  /// ended.
  private func pollOnce() -> CallOutcome? {
    while let request = caller.takeRequest() { unsent = request }
    if let (request, group, id, client) = unsent, servers.isConnected(to: id) {
      servers.send(.request(request, in: group, from: client), to: id)
      unsent = nil
      hasSent = true
    }
    for case (.response(let response, _), let id) in receive(until: caller.retry) {
      if let outcome = caller.receive(response, from: id) { return outcome }
    }
    guard let retry = caller.retry, retry <= .now else { return nil }
    return caller.retryTimerFired(connected: servers.connected)
  }

  private func receive(until deadline: MonotonicInstant?) -> [(frame: PeerFrame, from: ServerID)] {
    var sockets = WatchedSockets()
    servers.watch(&sockets)
    sockets.wait(until: earlier(servers.deadline, deadline) ?? .now + .seconds(1))
    let frames = servers.receive(sockets)
    for (frame, _) in frames { if let notice = Notice(frame, in: caller.group) { caller.receive(notice) } }
    return frames
  }
}
