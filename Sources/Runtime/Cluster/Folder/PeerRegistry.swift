import Bytes
import FileDisk
import Vocabulary

/// Admits or rejects peers, and stores information about them in the folder's record.
final class PeerRegistry {
  private(set) var record: FolderRecord
  /// The previously admitted peers that have become incompatible with this server's identity.
  private(set) var expelled: ServerSet = []
  /// The reason each peer was last rejected. It is cleared when the peer is admitted.
  private(set) var refusals: [ServerID: String] = [:]
  /// The number of groups of each peer that has been admitted since this process started.
  private(set) var groupCounts: [ServerID: Int] = [:]
  /// A startup option that a peer has shown to be wrong. The server must stop, but can be restarted.
  private(set) var wrongOption: String?
  /// Whether the identity has changed since it was last sent to the peers.
  var hasNewIdentity = false

  private let configuration: NodeConfiguration
  private let isRestored: Bool
  /// This server's logs by group, at startup and now.
  private let initialLogs: [LogEnd]
  private var logs: [LogEnd]
  /// For each group whose log has reached a new term, an index in that term that is not yet known to be committed.
  private var newTermIndexes: [GroupID: Index] = [:]
  private var identities: [ServerID: ClusterIdentity] = [:]
  /// Whether the record has changes that must be saved immediately.
  private var mustSave = false
  /// Whether it has changes that can be saved later.
  private var shouldSave = false
  private var nextSave: MonotonicInstant
  private let start: MonotonicInstant

  /// Watermarks are saved at most this often.
  private static let saveInterval = Duration.seconds(1)

  /// Creates a registry from a folder's record. Addresses in the startup options override the recorded ones.
  init(_ record: FolderRecord, for configuration: NodeConfiguration, logs: [LogEnd], isRestored: Bool = false) {
    self.record = record
    self.configuration = configuration
    self.logs = logs
    initialLogs = logs
    self.isRestored = isRestored
    start = configuration.now()
    nextSave = start + Self.saveInterval
    let configured = Set(configuration.addresses.values)
    self.record.addresses = record.addresses.filter { !configured.contains($0.value) }.merging(configuration.addresses)
    { $1 }
    if logs.contains(where: { $0.last != .origin }) { self.record.identity.isEstablished = true }
    // The addresses from a mistaken first start would lead clients to the other cluster.
    if isFreshlyRestored { self.record.addresses = configuration.addresses }
  }

  /// Whether `raft restore` created this cluster, and no other server has joined it.
  var isFreshlyRestored: Bool { isRestored && record.identity.folders.count == 1 }

  // MARK: Admitting peers

  /// The cluster's name in greetings. Servers with the course's format could not decode a student's entries.
  private var nameForPeers: String {
    record.hasOwnFormat ? "\(configuration.cluster) (open form)" : configuration.cluster
  }

  func greeting(for peer: ServerID) -> Greeting {
    var greeting = Greeting(
      cluster: nameForPeers, sender: configuration.id, receiver: peer,
      address: configuration.addresses[configuration.id]?.description ?? "",
      identity: record.identity)
    greeting.lesson = configuration.lesson
    greeting.logs = logs
    greeting.service = configuration.service
    greeting.watermarks = logs.indices.map { record.watermarks[peer]?[$0] ?? .zero }
    return greeting
  }

  /// Throws if a client has a different cluster name.
  func check(cluster: String) throws(Undecodable) { try check(cluster: cluster, is: configuration.cluster) }

  private func check(cluster: String, is expected: String) throws(Undecodable) {
    guard cluster != expected else { return }
    throw Undecodable("cluster name mismatch: expected \(expected.printable), got \(cluster.printable)")
  }

  /// Throws if a greeting was meant for another cluster or server.
  func checkReceiver(of greeting: Greeting) throws(Undecodable) {
    let peer = greeting.sender
    try check(cluster: greeting.cluster, is: nameForPeers)
    guard greeting.receiver == configuration.id else {
      throw Undecodable("\(peer) expected \(greeting.receiver) at this address, but reached \(configuration.id)")
    }
    guard peer != configuration.id else { throw Undecodable("two servers have the same ID, \(peer)") }
  }

  /// Admits the sender of a greeting, or throws the reason for rejecting it.
  ///
  /// Any process can connect to this one, including a copy with another history. Only a peer that this server `dialed`
  /// at its known address can therefore make it stop, unless it has no data. Any other with such a claim is rejected.
  func admit(_ greeting: Greeting, dialed: Bool) throws(Undecodable) {
    let peer = greeting.sender
    try checkReceiver(of: greeting)
    guard greeting.service == configuration.service else {
      throw refusal(
        of: peer,
        "\(configuration.id) runs \(configuration.service.name), but \(peer) runs \(greeting.service.name): start all "
          + "servers of a cluster with the same program")
    }
    guard ServerFeature(ofLesson: greeting.lesson) == ServerFeature(ofLesson: configuration.lesson) else {
      throw refusal(
        of: peer, "\(peer) runs lesson \(greeting.lesson), but \(configuration.id) runs lesson \(configuration.lesson)")
    }
    if dialed { checkRestore(against: greeting) }
    if configuration.addresses[peer] == nil { checkFounding(against: greeting) }
    try checkIdentity(peer, with: greeting.identity, mayStop: dialed)
    try compareGroups(with: greeting, mayStop: dialed)
    // Nothing is sent to a peer before its first greeting, so the watermarks in that greeting predate this process.
    let isFirst = groupCounts[peer] == nil
    for (log, watermark) in zip(isFirst ? initialLogs : logs, greeting.watermarks) where !log.reaches(watermark) {
      let claim =
        "\(peer) recorded that \(configuration.id) had reached \(watermark), but the log ends at index "
        + "\(log.last.index) in term \(log.term)"
      guard dialed, isFirst else { throw refusal(of: peer, claim) }
      throw stop("its folder is out of date, possibly because an old backup was restored: \(claim)")
    }
    groupCounts[peer] = greeting.logs.count
    try update(peer, to: greeting.identity)
  }

  /// Stops a freshly restored server whose list names a server of another cluster. Its clients probably have the same
  /// list, and Redis clients cannot tell the two clusters apart.
  private func checkRestore(against greeting: Greeting) {
    guard isFreshlyRestored, let address = configuration.addresses[greeting.sender], greeting.identity.isEstablished,
      !record.identity.hasSameFounding(as: greeting.identity)
    else { return }
    wrongOption =
      "it was restored from a backup as a new cluster, but \(greeting.sender) at \(address) belongs to another "
      + "cluster. Restore a backup on one server only, and start the others with "
      + "\(configuration.optionNames.join) and new folders. To try out a backup, list only \(configuration.id) in "
      + "\(configuration.optionNames.servers), at an unused address"
  }

  /// Stops a new founder that an unlisted server knew with another folder. Its cluster may have grown beyond the
  /// founders, whose volumes are all missing. A sole founder never waits, so it is stopped even after a restart.
  /// After a minute, a stray server with an old folder is the likelier cause, and is only rejected.
  private func checkFounding(against greeting: Greeting) {
    let own = record.identity
    let isNew = initialLogs.allSatisfy(\.isEmpty) || (own.founders.count == 1 && own.folders.count == 1)
    guard isNew, !own.isEstablished || configuration.now() - start < .seconds(60), !isRestored,
      own.founders.contains(configuration.id), greeting.identity.isEstablished,
      let known = greeting.identity.folders[configuration.id], known != own.folders[configuration.id]
    else { return }
    wrongOption =
      "it is founding a new cluster, but \(greeting.sender) recorded a different data folder for it. Mount "
      + "its volume or correct \(configuration.optionNames.folder); to keep the new cluster, stop \(greeting.sender)"
  }

  /// Throws if a server without a log has a different number of groups than a server with one. Two servers with logs
  /// may differ, because groups are added by restarting one server at a time.
  private func compareGroups(with greeting: Greeting, mayStop: Bool) throws(Undecodable) {
    let isEmpty = logs.allSatisfy(\.isEmpty)
    let isPeerEmpty = greeting.logs.allSatisfy(\.isEmpty)
    guard greeting.logs.count != logs.count, isEmpty != isPeerEmpty else { return }
    let newcomer = isEmpty ? configuration.id : greeting.sender
    let wrong = isEmpty ? logs.count : greeting.logs.count
    let right = isEmpty ? greeting.logs.count : logs.count
    let reason =
      "\(newcomer) was started with \(configuration.optionNames.groups(wrong)), which does not match its cluster: "
      + "restart \(newcomer) with \(configuration.optionNames.groups(right))"
    if isEmpty, mayStop { wrongOption = reason }
    throw refusal(of: greeting.sender, reason)
  }

  /// Records a peer's current identity, or throws the reason for rejecting the peer from now on.
  func update(_ peer: ServerID, to other: ClusterIdentity) throws(Undecodable) {
    try checkIdentity(peer, with: other, mayStop: false)
    identities[peer] = other
    refusals[peer] = nil
    expelled.remove(peer)
    let before = record.identity
    // A new server that was started without --join must not bootstrap a second cluster next to an existing one.
    if other.isEstablished, !before.isEstablished, other.founders != before.founders { record.isJoining = true }
    changeIdentity { $0.merge(other, of: peer) }
  }

  private func checkIdentity(_ peer: ServerID, with other: ClusterIdentity, mayStop: Bool) throws(Undecodable) {
    guard other.folders[peer] != nil else { throw refusal(of: peer, "\(peer) did not send its folder number") }
    switch record.identity.verdict(of: configuration.id, on: peer, with: other, optionNames: configuration.optionNames)
    {
    case .accept: break
    case .refuse(let reason): throw refusal(of: peer, reason)
    case .stop(let reason): throw mayStop ? stop(reason) : refusal(of: peer, reason)
    }
  }

  private func refusal(of peer: ServerID, _ reason: String) -> Undecodable {
    refusals[peer] = reason
    return Undecodable(reason)
  }

  private func stop(_ reason: String) -> Undecodable {
    stop(because: reason)
    return Undecodable("\(configuration.id) must stop: \(reason)")
  }

  private func changeIdentity(_ change: (inout ClusterIdentity) -> Void) {
    let before = record.identity
    change(&record.identity)
    guard record.identity != before else { return }
    mustSave = true
    hasNewIdentity = true
    for (peer, other) in identities
    where record.identity.verdict(of: configuration.id, on: peer, with: other) != .accept {
      expelled.insert(peer)
    }
  }

  // MARK: Other changes

  /// Records that the server must stop and must not start again.
  func stop(because reason: String) {
    record.reasonToStop = reason
    mustSave = true
  }

  /// Records a server's address, or removes it if `address` is nil.
  func setAddress(_ address: Address?, of server: ServerID) {
    record.addresses[server] = address
    mustSave = true
  }

  /// Raises a peer's watermark according to a message from that peer.
  func observe(_ message: Message, in group: GroupID, from peer: ServerID) {
    if let watermark = Watermark(provenBy: message) { raise(to: watermark, in: group, of: peer) }
  }

  /// Records the durable state of this process's server in a group.
  func observe(durable status: Status, in group: GroupID) {
    // Save immediately: until the record has a watermark, a truncated journal is indistinguishable from a new one.
    if logs[group].term == .zero, status.term > .zero { mustSave = true }
    // Also save a term's first commit immediately. It tells a reset that a deposed leader's entries can be discarded.
    if status.last.term != logs[group].last.term { newTermIndexes[group] = status.last.index }
    if let index = newTermIndexes[group], index <= status.commitIndex {
      newTermIndexes[group] = nil
      mustSave = true
    }
    logs[group] = LogEnd(term: status.term, last: status.last)
    // The commit index starts over after a restart, but the entries remain committed.
    let committed = max(status.commitIndex, record.watermarks[configuration.id]?[group]?.index ?? .zero)
    raise(to: Watermark(term: status.term, index: committed), in: group, of: configuration.id)
    if !record.identity.isEstablished, status.last != .origin { changeIdentity { $0.isEstablished = true } }
  }

  private func raise(to watermark: Watermark, in group: GroupID, of server: ServerID) {
    guard watermark > record.watermarks[server]?[group] ?? .zero else { return }
    record.watermarks[server, default: [:]][group] = watermark
    shouldSave = true
  }

  /// Records a `RAFT RESET`, which excludes all servers except `survivors`.
  func reset(to survivors: ServerSet) {
    let time = max(record.identity.reset.time &+ 1, UInt64(clamping: systemNanoseconds()))
    changeIdentity { $0.reset = ClusterIdentity.Reset(time: time, survivors: survivors) }
  }

  /// Records that the folder no longer counts as a copy.
  func endQuarantine() {
    record.lockTime = DataFolder.lockTime(in: configuration.folder)
    mustSave = true
  }

  // MARK: Saving

  /// When the record must next be saved, or nil if it is unchanged.
  var deadline: MonotonicInstant? { shouldSave ? nextSave : nil }

  /// Saves the record if a save is due. `state` returns the persistent state of a group's server.
  func save(on disk: inout FileDisk, at now: MonotonicInstant, state: (GroupID) -> PersistentState) throws(DiskFailure)
  {
    guard mustSave || (shouldSave && nextSave <= now) else { return }
    let start = MonotonicInstant.now
    for (group, watermark) in record.watermarks[configuration.id] ?? [:] where watermark.index > .zero {
      record.fingerprints[group] = EntryFingerprint(at: watermark.index, in: state(group))
    }
    try record.save(on: &disk)
    // Save less often on a slow disk, so that saving takes at most 2 % of the time.
    nextSave = now + max(Self.saveInterval, (.now - start) * 50)
    mustSave = false
    shouldSave = false
  }
}
