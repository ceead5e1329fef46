// The Cluster module runs the lessons' servers with real sockets, disks and clocks, as a key-value store that Redis
// clients can use.
//
// `Node` is the event loop of one process. It receives Raft messages from `NodeNetwork` and client requests from
// `RedisClients`, and passes them, along with expired timers, to the `HostedServer` of each Raft group. It then
// performs the resulting effects, such as writing to disk and sending messages. Committed commands are applied to
// `RedisStore`. At startup, `DataFolder` validates the stored state. `StoreClient` is a Swift client for the store,
// and `Administrator` sends admin commands. A `Node` can also run another state machine, whose client is
// `ClusterClient`.
//
// Start with `turn(waitingAtMost:)` below, then read HostedServer.swift and Node+Effects.swift.

import Dispatch
import FileDisk
import Vocabulary

/// Runs Raft servers in a process, with a real disk, a real clock and TCP connections.
///
/// `Node` is a host as specified in `Notes/reference/host.md`. Create one from a `NodeConfiguration` and call `turn` in
/// a loop, from a single thread. Each call is one round of the event loop: it waits for input or a timer, reads all
/// input, and handles expired timers, then messages, then client requests. The effects of many events share one sync.
///
/// A process runs one server per group, like braft's `NodeManager`. The groups share the ports, the thread and the
/// syncs.
public final class Node<Server: ProcessServer> {
  let configuration: NodeConfiguration
  let log: EventLog
  /// The servers, indexed by group.
  var servers: [HostedServer<Server>] = []
  var disk: FileDisk
  var sharedJournal = SharedJournal()
  var space: SpaceBudget
  /// Whether the logs must not grow until a snapshot has freed some space.
  var isWaitingForSpace = false
  let registry: PeerRegistry
  let network: NodeNetwork
  let clients: RedisClients
  var clientIDs: ClientIDAllocator
  private var sockets = WatchedSockets()
  private var statusServer: StatusServer?
  var runtimeSettings: RuntimeSettings
  /// The founders that the process was last logged to be waiting for.
  private var awaitedFounders: ServerSet = []
  /// The servers that the quarantine was last logged to be waiting for, or nil if no group is in quarantine.
  var quarantineAwaits: ServerSet?
  /// The members whose missing address has been logged.
  private var unreachable: ServerSet = []
  /// The state of the connections, as last logged.
  var loggedPeers = (connected: ServerSet(), silent: ServerSet())
  /// The connection failures that have been logged since each peer was last connected.
  var loggedFailures: [ServerID: Set<String>] = [:]
  /// The peers whose addresses have been checked for mistakes.
  var checkedAddresses: ServerSet = []
  /// The followers that have been logged as preventing leases.
  var leaseBlockers: ServerSet = []
  private var nextMonitoring, nextAudit: MonotonicInstant?
  var random = FastRandom()
  var snapshotThrottle: SnapshotThrottle
  /// The serial queue that takes and installs snapshots.
  let snapshotQueue = DispatchQueue(label: "snapshots")

  /// The polling interval for finished snapshots.
  private static var pollInterval: Duration { .milliseconds(5) }

  /// The maximum time spent serving clients before the process checks its timers and peers again.
  private static var maxRoundDuration: Duration { .milliseconds(10) }

  private static var slowSyncDuration: Duration { .milliseconds(250) }

  /// Locks and validates the data folder, starts the servers, and opens the ports. No data is written until all of
  /// these steps have succeeded. `log` is called with each log line. The process ignores SIGPIPE from now on, unless
  /// it has a handler, so that a closed log pipe does not kill it.
  ///
  /// - Throws: `ClusterFailure` if the folder or a port cannot be used, or if `Server` does not save its state.
  public init(_ configuration: NodeConfiguration, log: @escaping (String) -> Void) throws(ClusterFailure) {
    guard Server.writesToDisk else {
      throw ClusterFailure("\(Server.self) saves nothing, so a restart would lose its data; wrap it in `Durable`")
    }
    let configuration = configuration.running(Server.self)
    try configuration.checkExposure()
    self.configuration = configuration
    LogOutput.ignoreClosedPipesOnce
    self.log = EventLog(now: configuration.now, write: log)
    runtimeSettings = try RuntimeSettings(configuration)
    snapshotThrottle = SnapshotThrottle(heartbeatInterval: configuration.settings.election.heartbeatInterval)
    var folder: DataFolder
    do throws(DiskFailure) {
      disk = try FileDisk(folder: configuration.folder, calls: configuration.calls)
      log("\(configuration.id) locked its data folder")
      log("\(configuration.id) is reading \(configuration.folder)")
      folder = try DataFolder(on: disk, for: configuration)
      servers = try Self.boot(from: &folder, configuration)
      let logs = servers.map { LogEnd(recovered: $0.server.status) }
      try folder.checkNewGroups(members: servers[0].server.configuration.voters)
      registry = PeerRegistry(folder.record, for: configuration, logs: logs, isRestored: folder.service.isRestored)
    } catch {
      throw ClusterFailure(error.description)
    }
    log(
      "\(configuration.id) of cluster \(configuration.cluster.printable) is using "
        + "\(folder.isNew ? "a new" : "its existing") folder"
    )
    for line in servers.startupLines(inNewFolder: folder.isNew) { log("\(configuration.id) \(line)") }
    let memoryLimit = configuration.usableMemory
    space = SpaceBudget(memoryLimit: memoryLimit)
    let clientMemory = ClientMemory(limit: min(1 << 28, memoryLimit / 8))
    clientIDs = ClientIDAllocator(at: configuration.id, startedAt: systemNanoseconds())
    network = try NodeNetwork(
      configuration, registry, takesBatches: Server.self is any TakesBatches.Type, memory: clientMemory, log: log)
    clients = try RedisClients(configuration, hasKeys: Server.self is any HasKeySpace.Type, memory: clientMemory)
    if let address = configuration.status { statusServer = try StatusServer(at: address, groups: servers.indices) }
    // An unfinished snapshot may have filled the disk.
    for group in servers.indices { PreparedJournal(of: group, on: disk).remove() }
    try performDiskIO { () throws(DiskFailure) in try folder.prepare(registry.record, on: &disk) }
    clients.hasLeader = { [unowned self] in hasLeader(in: $0) }
    log("\(configuration.id) is listening on \(configuration.ports)")
    if let warning = configuration.wildcardWarning(for: configuration.id) { log(warning) }
    if folder.isCopy { beginQuarantine() }
    awaitFounders()
    updateExpansion()
    network.connect(at: configuration.now())
    try drain()
  }

  /// Waits for the snapshot thread, which must stop using the folder before another process can lock it.
  deinit { snapshotQueue.sync {} }

  // MARK: One round

  /// Runs one round of the event loop, waiting at most `limit` for an event.
  ///
  /// - Throws: `ClusterFailure` if the disk or the state machine fails, or a peer shows that this server must stop. Do
  ///   not call `turn` again after an error.
  public func turn(waitingAtMost limit: Duration = .seconds(1)) throws(ClusterFailure) {
    let now = configuration.now()
    network.connect(at: now)
    sockets.removeAll()
    network.watch(&sockets)
    clients.watch(&sockets, atMost: runtimeSettings.maxClients)
    statusServer?.watch(&sockets)
    let hasWork =
      clients.hasWork || statusServer?.hasWork == true
      || servers.contains {
        $0.hasWork || !$0.effects.isEmpty || (!$0.requests.isEmpty && requestAllowance(of: $0) > 0)
      }
    sockets.wait(atMost: hasWork ? .zero : min(limit, deadline.map { now.duration(to: $0) } ?? limit))
    do { try handleEvents() } catch {
      log.flush(all: true)
      log("\(configuration.id) is stopping")
      throw error
    }
  }

  private func handleEvents() throws(ClusterFailure) {
    for hosted in servers { try advanceSnapshot(of: hosted) }
    try receiveFromServers()
    logConnections()
    clients.receive(sockets, using: &clientIDs, atMost: runtimeSettings.maxClients)
    // Read the clock after the sockets, so that a timer that expired before a message arrived is handled first.
    let arrival = configuration.now()
    for hosted in servers {
      extendElectionTimer(of: hosted, at: arrival)
      hosted.fireTimers(at: arrival)
    }
    clients.fireTimers(at: arrival, connected: network.connected.union([configuration.id]))
    try monitor(at: arrival)
    try drain()
    statusServer?.receive(sockets, describing: (status, hasLeader))
  }

  /// Runs the periodic checks, at most once per heartbeat interval.
  private func monitor(at now: MonotonicInstant) throws(ClusterFailure) {
    guard nextMonitoring ?? now <= now else { return }
    nextMonitoring = now + configuration.settings.election.heartbeatInterval
    for hosted in servers {
      monitorFollowers(of: hosted, at: now)
      monitorBacklog(of: hosted, at: now)
      logSlowSnapshot(of: hosted, at: now)
      while let digest = hosted.snapshots.storeDigests.popLast() { compare(digest, of: hosted) }
    }
    enforceBudget(renewingReports: true)
    logConnectionProblems()
    log.flush()
    guard nextAudit ?? now <= now else { return }
    nextAudit = now + .seconds(1)
    try checkAllFiles()
    for hosted in servers { hosted.recordStoreDigest() }
  }

  private func receiveFromServers() throws(ClusterFailure) {
    let wasJoining = registry.record.isJoining
    clients.memory.requests = servers.reduce(0) { $1.requests.reduce($0) { $0 + $1.0.size } }
    network.receive(sockets, using: &clientIDs, deliver: dispatch)
    if registry.record.reasonToStop == nil { advanceRecovery() }
    // These steps may have changed the record, which must be durable before any of their effects is performed.
    try saveRecord()
    try stopIfRequired()
    if registry.record.isJoining, !wasJoining { try restartAsJoining() }
    awaitFounders()
  }

  /// Keeps the servers out of elections until all founders have met, and logs which are missing.
  private func awaitFounders() {
    let awaited = registry.record.isJoining ? [] : registry.record.identity.awaitedFounders
    guard awaited != awaitedFounders else { return }
    awaitedFounders = awaited
    for hosted in servers { hosted.isFounding = !awaited.isEmpty }
    guard !awaited.isEmpty else { return }
    log(
      "\(configuration.id) has no data, and is waiting for \(awaited) to found a new cluster. If the cluster already "
        + "exists, mount this server's volume or correct \(configuration.optionNames.folder)")
  }

  private func stopIfRequired() throws(ClusterFailure) {
    if let reason = registry.record.reasonToStop {
      throw ClusterFailure(
        "\(configuration.id) must stop: \(reason). \(configuration.optionNames.replacementAdvice(configuration.id)).")
    }
    if let reason = registry.wrongOption { throw ClusterFailure("\(configuration.id) must stop: \(reason)") }
  }

  private func saveRecord() throws(ClusterFailure) {
    try performDiskIO { () throws(DiskFailure) in
      try registry.save(on: &disk, at: configuration.now()) { servers[$0].server.persistent }
    }
  }

  /// Restarts the servers without a configuration. Their logs are still empty.
  private func restartAsJoining() throws(ClusterFailure) {
    log(
      "\(configuration.id) found an existing cluster and is waiting to be added, as if started with "
        + "\(configuration.optionNames.join)"
    )
    let earlier = servers
    try performDiskIO { () throws(DiskFailure) in
      try sharedJournal.checkpoint(on: &disk)
      var folder = try DataFolder(on: disk, for: configuration)
      servers = try Self.boot(from: &folder, configuration)
    }
    for (hosted, old) in zip(servers, earlier) {
      hosted.quarantine = old.quarantine
      hosted.survey = old.survey
    }
  }

  /// Logs each member of a group whose address is unknown, once.
  func logUnreachableMembers(of hosted: HostedServer<Server>) {
    for id in hosted.members.subtracting(network.known).subtracting(unreachable) {
      unreachable.insert(id)
      log(
        "\(configuration.id) has no address for \(id), a member of its cluster: "
          + "\(configuration.optionNames.missingAddressAdvice(of: id))"
      )
    }
  }

  /// Runs a disk operation, logs it if it is slow, and turns a failure into a fatal error for the process.
  func performDiskIO(_ action: () throws(DiskFailure) -> Void) throws(ClusterFailure) {
    let start = MonotonicInstant.now
    do throws(DiskFailure) { try action() } catch { throw ClusterFailure("stopping after a disk error: \(error)") }
    let time = MonotonicInstant.now - start
    guard time >= Self.slowSyncDuration else { return }
    log("\(configuration.id) took \(Int(time / .milliseconds(1))) ms to write and sync its disk", topic: .disk)
  }

  /// Whether a group has a working leader, as far as this process can tell. A learner never stops following its last
  /// leader, and before lesson 7 a leader never notices that it has lost its quorum, so the role is not enough.
  func hasLeader(in group: GroupID) -> Bool {
    let server = servers[group].server
    let reachable = network.reachable
    if server.status.isLeader { return server.configuration.canDecide(with: reachable) }
    return server.status.role.followed.map(reachable.contains) == true && server.membership?.isSticky != false
  }

  /// The status of each group in a range.
  func status(of groups: Range<GroupID>) -> [NodeStatus] {
    let process = NodeStatus.process(of: self)
    let settings = runtimeSettings.fields(with: configuration.settings)
    return servers[groups].map { NodeStatus($0, of: configuration, process: process, settings: settings) }
  }

  /// The status of one group.
  func status(of group: GroupID) -> NodeStatus { status(of: group..<group + 1)[0] }

  /// The earliest time at which the event loop must run even without input.
  private var deadline: MonotonicInstant? {
    let timers = servers.reduce(nil) { earlier(earlier($0, $1.timers.values.min()), $1.survey?.nextPoll) }
    let chunk = snapshotThrottle.deadline(bytesPerSecond: runtimeSettings.snapshotRate)
    let isPolling = isWaitingForSpace || servers.contains { $0.snapshots.job != nil || $0.admission.hasPreviews }
    let poll = isPolling ? configuration.now() + Self.pollInterval : nil
    return [network.deadline, clients.deadline, registry.deadline, chunk, poll].reduce(timers, earlier)
  }

  private func dispatch(_ frame: PeerFrame, from sender: ServerID) {
    switch frame {
    case .message(let message, let group):
      guard has(group) else { return }
      registry.observe(message, in: group, from: sender)
      if case .appendEntriesReply = message { checkLeases(of: servers[group], against: sender) }
      if case .installSnapshot(let chunk) = message { checkSize(of: chunk, for: servers[group], from: sender) }
      servers[group].messages.append((message, from: sender))
    case .request(let request, let group, let client):
      if has(group), clients.memory.admits(request) { servers[group].requests.append((request, from: client)) }
    case .response(let response, let client): clients.receive(response, from: sender, to: client)
    case .adminCommand(let arguments, let group, let client):
      guard has(group) else { return }
      switch Notice(frame, in: group) {
      case .digest(let digest)?: receive(digest, for: servers[group], from: sender)
      case .busy?: servers[group].backlog.markBusy(sender, at: configuration.now())
      case .space(let level, let data)?:
        let report = (level, data, configuration.now() + configuration.settings.election.timeout.upperBound)
        if servers[group].space.reports.updateValue(report, forKey: sender)?.level != level { enforceBudget() }
      default: if let command = AdminCommand(arguments) { execute(command, in: group, from: client) }
      }
    case .adminResult(let outcome, let client):
      if !receiveReport(outcome, from: sender, to: client) { deliver(outcome, to: client) }
    case .challenge, .proof, .refusal, .greeting, .clientGreeting, .addresses, .identity: break
    }
  }

  /// Whether the process hosts a group. Frames for other groups are dropped, as if the server were down.
  private func has(_ group: GroupID) -> Bool { servers.indices.contains(group) }

  /// Handles all queued events and the events that they cause.
  ///
  /// Messages come first because they advance the commit index, so waiting clients get their replies before the next
  /// commands are written.
  private func drain() throws(ClusterFailure) {
    let end = MonotonicInstant.now + Self.maxRoundDuration
    repeat {
      applyBackpressure()
      for hosted in servers { hosted.handleMessages(within: &space.credit) }
      if .now >= end { fireHeartbeats() }
      try performEffects()
      try runDeferredWork()
      clients.serve()
      dispatchClientRequests()
      if network.isCheckingRestore { for hosted in servers { hosted.requests = [] } }
      try saveRecord()
      for hosted in servers where !hosted.requests.isEmpty || hosted.admission.hasPreviews {
        hosted.handleRequests(upTo: requestAllowance(of: hosted), previewingOn: snapshotQueue)
      }
      if .now >= end { fireHeartbeats() }
      try performEffects()
    } while (clients.hasWork && .now < end) || servers.contains { !$0.effects.isEmpty }
    for hosted in servers {
      if let failure = hosted.failure { throw ClusterFailure("\(name(of: hosted)) must stop: \(failure)") }
      guard let conflict = hosted.conflict else { continue }
      registry.stop(because: conflict)
      try saveRecord()
      try stopIfRequired()
    }
    beginSnapshotWork()
    network.flush()
    clients.serve()
    try saveRecord()
    for hosted in servers { logRole(of: hosted) }
  }

  /// Gives the servers a limited time to apply entries and answer queries.
  private func runDeferredWork() throws(ClusterFailure) {
    guard servers.contains(where: { $0.hasWork }) else { return }
    let end = MonotonicInstant.now + Self.maxRoundDuration
    for hosted in servers where hosted.hasWork { hosted.work(until: end) }
    try performEffects()
  }

  /// Fires heartbeat timers that expired during a long round, so that the heartbeats are sent with the next effects.
  private func fireHeartbeats() {
    let now = configuration.now()
    for hosted in servers where hosted.timers[.heartbeat].map({ $0 <= now }) == true { hosted.fireTimers(at: now) }
  }

  /// Collects the requests and admin commands of local clients, and forwards those meant for other servers.
  private func dispatchClientRequests() {
    for (request, group, target, client) in clients.takeRequests(using: &clientIDs) {
      if target == configuration.id {
        servers[group].requests.append((request, from: client))
      } else {
        network.send(.request(request, in: group, from: client), to: target)
      }
    }
    for (command, group, clientID) in clients.takeAdminCommands(using: &clientIDs) {
      execute(command, in: group, from: clientID)
    }
  }
}
