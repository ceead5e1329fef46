import Bytes
import FileDisk
import Vocabulary

/// Decides which servers this one works with, and keeps what it learns about them in the folder's record.
final class PeerRegistry {
  private(set) var record: FolderRecord
  /// The servers that were admitted, and that this one's identity has ruled out since.
  private(set) var expelled: ServerSet = []
  /// Why a server was last refused, until it is admitted.
  private(set) var refusals: [ServerID: String] = [:]
  /// Each peer's logs, by group, as of its latest greeting.
  private(set) var reports: [ServerID: [LogEnd]] = [:]
  /// Whether the identity has changed since the peers were last told.
  var hasNewIdentity = false

  private let plan: NodePlan
  /// This server's logs by group: when it started, and now.
  private let initialLogs: [LogEnd]
  private var logs: [LogEnd]
  private var identities: [ServerID: ClusterIdentity] = [:]
  /// Whether the record has a change that must be saved before anything depends on it, or one that can wait.
  private var (mustSave, shouldSave) = (false, false)
  private var nextSave: MonotonicInstant

  /// Watermarks are saved at most this often.
  private static let saveInterval = Duration.seconds(1)

  /// Starts with the record of a folder. Addresses in the start options take precedence over recorded ones.
  init(_ record: FolderRecord, for plan: NodePlan, logs: [LogEnd]) {
    (self.record, self.plan, self.logs, initialLogs) = (record, plan, logs, logs)
    nextSave = plan.now() + Self.saveInterval
    let planned = Set(plan.addresses.values)
    self.record.addresses = record.addresses.filter { !planned.contains($0.value) }.merging(plan.addresses) { $1 }
    if logs.contains(where: { $0.last != .origin }) { self.record.identity.isEstablished = true }
  }

  // MARK: Meeting other servers

  func greeting(for peer: ServerID) -> Greeting {
    var greeting = Greeting(
      cluster: plan.cluster, sender: plan.id, receiver: peer, address: plan.addresses[plan.id]?.description ?? "",
      identity: record.identity)
    (greeting.lesson, greeting.logs) = (plan.lesson, logs)
    greeting.watermarks = logs.indices.map { record.watermarks[peer]?[$0] ?? .zero }
    return greeting
  }

  /// Throws unless a server or a client names this cluster.
  func check(cluster: String) throws(Undecodable) {
    guard cluster != plan.cluster else { return }
    throw Undecodable("it belongs to the cluster \(cluster.printable), not to \(plan.cluster.printable)")
  }

  /// Admits the sender of a greeting, or throws the reason for refusing it.
  func admit(_ greeting: Greeting) throws(Undecodable) {
    let peer = greeting.sender
    try check(cluster: greeting.cluster)
    guard greeting.receiver == plan.id else { throw Undecodable("it looks for \(greeting.receiver) at this address") }
    guard peer != plan.id else { throw Undecodable("it is \(peer) too") }
    guard greeting.lesson.storageLevel == plan.lesson.storageLevel else {
      throw refusal(of: peer, "\(peer) runs lesson \(greeting.lesson), and \(plan.id) lesson \(plan.lesson)")
    }
    try judge(peer, with: greeting.identity)
    // Nothing is sent to a peer before its first greeting, so that one's watermarks are all from earlier runs.
    for (log, watermark) in zip(initialLogs, greeting.watermarks) where reports[peer] == nil && !log.reaches(watermark)
    {
      throw stop(
        "its folder is out of date, as after restoring an old backup: \(peer) has seen it reach \(watermark), but it ends at index \(log.last.index) in "
          + "term \(log.term)")
    }
    reports[peer] = greeting.logs
    try update(peer, to: greeting.identity)
  }

  /// Handles a peer's current identity, or throws the reason for refusing the peer from now on.
  func update(_ peer: ServerID, to other: ClusterIdentity) throws(Undecodable) {
    try judge(peer, with: other)
    (identities[peer], refusals[peer]) = (other, nil)
    expelled.remove(peer)
    let before = record.identity
    // A new server that was started without --join must not found a second cluster beside an existing one.
    if other.isEstablished, !before.isEstablished, other.founders != before.founders { record.isJoining = true }
    changeIdentity { $0.merge(other, of: peer) }
  }

  private func judge(_ peer: ServerID, with other: ClusterIdentity) throws(Undecodable) {
    guard other.folders[peer] != nil else { throw refusal(of: peer, "\(peer) does not name its folder") }
    switch record.identity.verdict(of: plan.id, on: peer, with: other) {
    case .accept: break
    case .refuse(let reason): throw refusal(of: peer, reason)
    case .stop(let reason): throw stop(reason)
    }
  }

  private func refusal(of peer: ServerID, _ reason: String) -> Undecodable {
    refusals[peer] = reason
    return Undecodable(reason)
  }

  private func stop(_ reason: String) -> Undecodable {
    (record.reasonToStop, mustSave) = (reason, true)
    return Undecodable("\(plan.id) stops: \(reason)")
  }

  private func changeIdentity(_ change: (inout ClusterIdentity) -> Void) {
    let before = record.identity
    change(&record.identity)
    guard record.identity != before else { return }
    (mustSave, hasNewIdentity) = (true, true)
    for (peer, other) in identities where record.identity.verdict(of: plan.id, on: peer, with: other) != .accept {
      expelled.insert(peer)
    }
  }

  // MARK: Other changes

  /// Records where a server listens, or forgets it.
  func setAddress(_ address: Address?, of server: ServerID) {
    record.addresses[server] = address
    mustSave = true
  }

  /// Records what a peer's message proves about its disk.
  func observe(_ message: Message, in group: GroupID, from peer: ServerID) {
    if let watermark = Watermark(provenBy: message) { raise(to: watermark, in: group, of: peer) }
  }

  /// Records the state of this process's server in a group, all of which is on its disk.
  func observe(durable status: Status, in group: GroupID) {
    // An emptied journal looks like a new one until the record says otherwise.
    if logs[group].term == .zero, status.term > .zero { mustSave = true }
    logs[group] = LogEnd(term: status.term, last: status.last)
    raise(to: Watermark(term: status.term, index: status.commitIndex), in: group, of: plan.id)
    if !record.identity.isEstablished, status.last != .origin { changeIdentity { $0.isEstablished = true } }
  }

  private func raise(to watermark: Watermark, in group: GroupID, of server: ServerID) {
    guard watermark > record.watermarks[server]?[group] ?? .zero else { return }
    record.watermarks[server, default: [:]][group] = watermark
    shouldSave = true
  }

  /// Shuts out all servers that a `RAFT RESET` has left behind.
  func reset(to survivors: ServerSet) {
    let time = max(record.identity.reset.time &+ 1, UInt64(clamping: systemNanoseconds()))
    changeIdentity { $0.reset = ClusterIdentity.Reset(time: time, survivors: survivors) }
  }

  /// Records that the folder no longer counts as a copy.
  func endQuarantine() {
    record.lockTime = changeTime(of: "\(plan.folder)/\(DiskWrite.lockFile)")
    mustSave = true
  }

  // MARK: Saving

  /// When the record has to be saved, if it has changed.
  var deadline: MonotonicInstant? { shouldSave ? nextSave : nil }

  /// Saves the record if that is due. `state` returns the state of a group's server.
  func save(on disk: inout FileDisk, at now: MonotonicInstant, state: (GroupID) -> PersistentState) throws(DiskFailure)
  {
    guard mustSave || (shouldSave && nextSave <= now) else { return }
    let start = MonotonicInstant.now
    for (group, watermark) in record.watermarks[plan.id] ?? [:] where watermark.index > .zero {
      record.fingerprints[group] = EntryFingerprint(at: watermark.index, in: state(group))
    }
    try record.save(on: &disk)
    // On a slow disk the saves are rarer, so that they take at most 2 % of the time.
    nextSave = now + max(Self.saveInterval, (.now - start) * 50)
    (mustSave, shouldSave) = (false, false)
  }
}
