import Dispatch
import FileDisk
import Vocabulary

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// A process of a cluster: on a real disk, with real clocks, and connected to the others by TCP.
///
/// It is a host as `Notes/host.md` describes it. One thread owns everything, and goes round: it waits until something
/// arrives or a timer runs out; it reads everything that has arrived; it has its servers handle the timers that are due
/// and the messages, and then the requests of clients. The effects of many events are performed together, so that they
/// share a sync.
///
/// A process runs a server of each group (braft's `NodeManager`). All of them share the ports, the thread, and the
/// syncs.
public final class Node<Server: ProcessServer> {
  let plan: NodePlan
  let log: (String) -> Void
  /// The server of each group, at the place that is its group's number.
  var servers: [HostedServer<Server>] = []
  private var disk: FileDisk
  private var shared = SharedJournal()
  let network: NodeNetwork
  let clients: RedisClients
  private var names: ClientNames
  private var sockets = WatchedSockets()
  private var page: StatusPage?
  var running = RunningSettings()
  private var chance = Chance()
  private var snapshotPace = SnapshotPace()
  /// The thread that takes and installs snapshots, one after the other.
  private let snapshots = DispatchQueue(label: "snapshots", qos: .utility)

  /// How often a process looks whether that thread is ready.
  private static var snapshotCheck: Duration { .milliseconds(10) }

  /// Starts the servers: first the disk is read, then they start, and then they listen. `log` is told what a person may
  /// want to know, a line at a time.
  ///
  /// - Throws: `ClusterFailure`, if the disk, a journal or a port cannot be used.
  public init(_ plan: NodePlan, log: @escaping (String) -> Void) throws(ClusterFailure) {
    self.plan = plan
    self.log = log
    let (incarnation, others): (UInt64, [ServerID: UInt64])
    do throws(DiskFailure) {
      disk = try FileDisk(folder: plan.folder, calls: plan.calls)
      log("\(plan.id) has locked its folder")
      log("\(plan.id) reads \(plan.folder)")
      var files = try disk.files()
      let owner = try FolderOwner(of: &disk, files, for: plan)
      log("\(plan.id) of the cluster \(plan.cluster) is the owner of \(files.isEmpty ? "a new" : "that") folder")
      (incarnation, others) = (owner.incarnation, FolderOwner.others(in: files))
      files = try SharedJournal.recover(files, on: &disk)
      for group in 0..<plan.groups { servers.append(try Self.boot(group, plan, files)) }
      for line in servers.beginning(inNewFolder: files.isEmpty) { log("\(plan.id) \(line)") }
    } catch {
      throw ClusterFailure(error.description)
    }
    names = ClientNames(at: plan.id, startedAt: systemNanoseconds())
    network = try NodeNetwork(plan, incarnation: incarnation, others: others)
    network.connect(at: plan.now(), log: log)
    clients = try RedisClients(plan)
    if let address = plan.status { page = try StatusPage(at: address, groups: servers.indices) }
    log("\(plan.id) listens at \(plan.ports)")
    try settle()
  }

  /// The other thread uses the folder, too. Only when it has ended another process can have the folder.
  deinit { snapshots.sync {} }

  private static func boot(
    _ group: GroupID, _ plan: NodePlan, _ files: [String: [UInt8]]
  ) throws(DiskFailure) -> HostedServer<Server> {
    do throws(BootFailure) {
      let configuration = plan.isJoining ? .none : Configuration(voters: plan.servers)
      let files = files.filter { !FolderOwner.files.contains($0.key) }
      let image = DiskImage(files: DiskWrite.files(of: group, among: files))
      let (server, effects) = try Server.boot(plan.id, in: configuration, settings: plan.settings, from: image)
      return HostedServer(of: group, server, effects)
    } catch {
      throw DiskFailure("\(plan.id) does not start from \(plan.folder): \(error.description)")
    }
  }

  /// A server's name, for people. It says the group if there are several.
  func name(of hosted: HostedServer<Server>) -> String {
    plan.groups > 1 ? "\(plan.id) of group \(hosted.group)" : "\(plan.id)"
  }

  // MARK: One round

  /// Waits for something to do, at most for `limit`, and does it.
  ///
  /// - Throws: `ClusterFailure`, if the disk fails. The process must not go on then.
  public func turn(waitingAtMost limit: Duration = .seconds(1)) throws(ClusterFailure) {
    let now = plan.now()
    network.connect(at: now, log: log)
    sockets.removeAll()
    network.watch(&sockets)
    clients.watch(&sockets, atMost: running.mostClients)
    page?.watch(&sockets)
    let rest = clients.haveWork ? .zero : min(limit, deadline.map { now.duration(to: $0) } ?? limit)
    sockets.wait(atMost: rest)
    // A server may be replaced here by what has become of its copy. So nothing new reaches it before.
    try finishLongEvents()
    try receiveFromServers()
    clients.receive(sockets, naming: &names, atMost: running.mostClients)
    // Only now the clock is read: a timer that had run out when a message arrived comes before that message.
    let arrival = plan.now()
    for hosted in servers { hosted.fireTimers(at: arrival) }
    clients.fireTimers(at: arrival)
    try settle()
    page?.receive(sockets, describing: status)
  }

  private func receiveFromServers() throws(ClusterFailure) {
    let known = network.others
    network.receive(sockets, naming: &names, log: log, deliver: take)
    // No effect of these frames is performed before the folders of their senders are noted on the disk.
    guard network.others != known else { return }
    try stoppingAtFailure { () throws(DiskFailure) in try FolderOwner.remember(network.others, on: &disk) }
  }

  /// Does something with the disk. If that fails, the process must not go on.
  private func stoppingAtFailure(_ action: () throws(DiskFailure) -> Void) throws(ClusterFailure) {
    do throws(DiskFailure) { try action() } catch { throw ClusterFailure("the server stops: \(error)") }
  }

  /// How the servers of some groups are.
  func status(of groups: Range<GroupID>) -> [NodeStatus] {
    let (process, settings) = (NodeStatus.process(network, clients), running.fields(with: plan.settings))
    return servers[groups].map { NodeStatus($0, of: plan, process: process, settings: settings) }
  }

  /// How the server of a group is.
  func status(of group: GroupID) -> NodeStatus { status(of: group..<group + 1)[0] }

  /// When something has to be done although nothing arrives.
  private var deadline: Moment? {
    let timers = servers.reduce(nil) { earlier($0, $1.timers.values.min()) }
    let chunk = snapshotPace.deadline(bytesPerSecond: running.snapshotRate)
    let snapshot = servers.contains { $0.hasLongEvent } ? plan.now() + Self.snapshotCheck : nil
    return [network.deadline, clients.deadline, chunk, snapshot].reduce(timers, earlier)
  }

  private func take(_ frame: PeerFrame, from sender: ServerID) {
    switch frame {
    case .message(let message, let group): if has(group) { servers[group].messages.append((message, from: sender)) }
    case .request(let request, let group, let client):
      if has(group) { servers[group].requests.append((request, from: client)) }
    case .response(let response, let client): clients.receive(response, from: sender, to: client)
    case .order(let words, let group, let client):
      if has(group), let order = Order(words) { carryOut(order, in: group, from: client) }
    case .outcome(let outcome, let client): clients.end(outcome, for: client)
    case .greeting, .clientGreeting, .addresses: break
    }
  }

  /// Whether the process has a server of a group. What is for another group is lost, as if the server were down.
  private func has(_ group: GroupID) -> Bool { servers.indices.contains(group) }

  /// Handles everything that waits, and what follows from it.
  ///
  /// Messages come first: they say what is committed, and the clients that wait for it get their replies before the
  /// next commands go to the disk.
  private func settle() throws(ClusterFailure) {
    repeat {
      for hosted in servers { hosted.handleMessages() }
      try performEffects()
      clients.flush()
      takeFromClients()
      for hosted in servers { hosted.handleRequests() }
      try performEffects()
    } while clients.haveWork || servers.contains { !$0.effects.isEmpty }
    for hosted in servers where hosted.needsLongEvent { hosted.beginLongEvent(on: disk, by: snapshots) }
    for (chunk, group, receiver) in snapshotPace.takeDue(at: plan.now(), bytesPerSecond: running.snapshotRate) {
      network.send(.message(.installSnapshot(chunk), in: group), to: receiver)
    }
    network.flush()
    clients.flush()
    for hosted in servers {
      guard let status = hosted.takeChangeOfRole() else { continue }
      log("\(name(of: hosted)) is \(status.role) in term \(status.term)")
    }
  }

  /// Takes what the clients of this process ask for, and hands on what is for others.
  private func takeFromClients() {
    for (request, group, target, client) in clients.takeRequests(naming: &names) {
      if target == plan.id {
        servers[group].requests.append((request, from: client))
      } else {
        network.send(.request(request, in: group, from: client), to: target)
      }
    }
    for (order, group, name) in clients.takeOrders(naming: &names) { carryOut(order, in: group, from: name) }
  }

  // MARK: Effects

  /// Performs the effects of the latest events. The writes of all groups share a sync.
  private func performEffects() throws(ClusterFailure) {
    var all: [GroupEffects] = []
    for hosted in servers where !hosted.effects.isEmpty {
      all.append(hosted.takeEffects { send($0, of: hosted.group, to: $1) })
    }
    guard !all.isEmpty else { return }
    network.flush()
    try stoppingAtFailure { () throws(DiskFailure) in
      try writeTogether(all)
      for effects in all { for effect in effects.rest { try perform(effect, of: effects.group) } }
    }
    network.flush()
    for effects in all {
      servers[effects.group].synced()
      servers[effects.group].chooseSpares(of: plan.id)
    }
  }

  /// Continues with what another thread has done for the servers.
  private func finishLongEvents() throws(ClusterFailure) {
    try stoppingAtFailure { () throws(DiskFailure) in
      for group in servers.indices {
        if let answer = try servers[group].finishLongEvent() { snapshotEnded(answer, in: group) }
      }
    }
  }

  /// Makes the writes with which effects begin, and one sync for all of them.
  private func writeTogether(_ all: [GroupEffects]) throws(DiskFailure) {
    let round = all.compactMap { effects in effects.write.map { (write: $0, of: effects.group) } }
    guard !round.isEmpty else { return }
    try shared.write(round, on: &disk)
    try sync()
  }

  private func sync() throws(DiskFailure) {
    try disk.sync()
    if running.syncDelay > .zero { sleep(for: running.syncDelay) }
  }

  private func perform(_ effect: Effect, of group: GroupID) throws(DiskFailure) {
    switch effect {
    case .write(let write):
      try shared.checkpoint(on: &disk)
      try disk.perform(write.inFiles(of: group))
    case .sync: try sync()
    case .send(.installSnapshot(let chunk), let receiver): snapshotPace.add(chunk, of: group, to: receiver)
    case .send(let message, let receiver): send(message, of: group, to: receiver)
    case .respond(let response, let client): respond(response, to: client)
    case .arm(let timer, let range): servers[group].timers[timer] = plan.now() + chance.duration(in: range)
    case .disarm(let timer): servers[group].timers[timer] = nil
    case .takeSnapshot: servers[group].askForSnapshot()
    case .announce(let outcome): changeEnded(outcome, in: group)
    case .reportTransfer(let outcome): transferEnded(outcome, in: group)
    // The state machine is part of the server.
    case .apply, .restore: break
    }
  }

  private func send(_ message: Message, of group: GroupID, to receiver: ServerID) {
    if servers[group].spares.canWait(message, to: receiver) {
      network.send(.message(message, in: group), to: receiver, within: running.spareDelay)
    } else {
      network.send(.message(message, in: group), to: receiver)
    }
  }

  private func respond(_ response: Response, to client: ClientID) {
    let home = ClientNames.server(of: client)
    if home != plan.id {
      network.send(.response(response, to: client), to: home)
    } else if !network.respond(response, to: client) {
      clients.receive(response, from: plan.id, to: client)
    }
  }
}
