import Dispatch
import FileDisk
import Vocabulary

/// A server that a process runs, and what its host keeps for it: its timers, and what waits for it.
///
/// A process runs one server of each of its groups. A group is a cluster of its own, with its own leader, log and
/// members.
final class HostedServer<Server: ProcessServer> {
  /// The group to which the server belongs.
  let group: GroupID
  var server: Server
  /// When its timers run out.
  var timers: [Timer: MonotonicInstant] = [:]
  /// What it has to handle next.
  var messages: [(Message, from: ServerID)] = []
  var requests: [(Request, from: ClientID)] = []
  /// The effects of the latest events, which wait for the next sync.
  var effects: GroupCommit
  /// The administrators who wait for an outcome.
  var waiting = WaitingOrders()
  /// Set while the server is kept out of elections, because its folder is a copy.
  var quarantine: Quarantine?
  /// What another thread is to do for the server next.
  private var isSnapshotDue = false
  private var arrivedSnapshot: (lastChunk: InstallSnapshot, sender: ServerID)?
  /// What that thread does now.
  private var longEvent: BackgroundSnapshot<Server>?
  /// Whether the server has written something since then, so that the thread's copy is not what it was.
  private var hasWritten = false
  /// How the server was when its latest effects had been performed: this term and this log are on the disk.
  private var durable: Status?
  private var role: Role?
  /// The followers without which the server has a quorum, if it leads.
  private(set) var spares = SpareFollowers()

  /// A server that has started, with these effects.
  init(of group: GroupID, _ server: Server, _ effects: [Effect]) {
    self.group = group
    self.server = server
    self.effects = GroupCommit()
    self.effects.add(effects)
  }

  // MARK: Events

  func fireTimers(at now: MonotonicInstant) {
    guard let first = timers.values.min(), first <= now else { return }
    let due = timers.filter { $0.value <= now }.sorted { ($0.value, $0.key.name) < ($1.value, $1.key.name) }
    for (timer, _) in due where timers[timer].map({ $0 <= now }) ?? false {
      timers[timer] = nil
      if timer == .heartbeat, let durable { spares.reconsider(after: durable.last.index) }
      if timer == .election, let quarantine {
        effects.add([.arm(.election, quarantine.timeout)])
      } else {
        effects.add(server.timerFired(timer))
      }
    }
  }

  func handleMessages() {
    guard !messages.isEmpty else { return }
    defer { messages.removeAll(keepingCapacity: true) }
    for (message, sender) in messages where quarantine?.admits(message) ?? true {
      if case .installSnapshot(let chunk) = message, chunk.isLast {
        // The leader repeats it. So while another thread is busy, it may be lost.
        if longEvent == nil { arrivedSnapshot = (chunk, sender) }
      } else {
        effects.add(server.receive(message, from: sender))
      }
    }
  }

  /// Handles the waiting requests, until their time is up or they have filled a write. The rest wait for the next round,
  /// so that a few large requests cannot hold up the heartbeats.
  func handleRequests() {
    guard !requests.isEmpty else { return }
    let end = MonotonicInstant.now + .milliseconds(5)
    var (handled, bytes) = (0, 0)
    repeat {
      let (request, client) = requests[handled]
      effects.add(server.receive(request, from: client))
      if case .command(let command, _) = request.call { bytes += command.count }
      handled += 1
    } while handled < requests.count && bytes < 1 << 21 && .now < end
    requests.removeFirst(handled)
    guard !requests.isEmpty else { return }
    // A client makes one call at a time, and repeats it while it waits. One copy is enough.
    let latest = Dictionary(requests.map { ($0.from, $0.0) }) { $1.number >= $0.number ? $1 : $0 }
    var seen: Set<ClientID> = []
    requests = requests.compactMap { _, client in
      seen.insert(client).inserted ? latest[client].map { ($0, from: client) } : nil
    }
  }

  /// Moves the quarantine on with the logs that other servers have reported, and ends it when the server has caught up.
  func advanceQuarantine(of id: ServerID, with reports: [ServerID: LogEnd]) {
    if let term = quarantine?.setFloor(from: reports, for: id, in: server.configuration),
      let peer = reports.keys.min(), term.number < .max
    {
      // The server may have voted in any term up to this one. A message of a later term moves it past all of them.
      effects.add(server.receive(.requestVoteReply(RequestVote.Reply(term: term.next, granted: false)), from: peer))
    }
    if let floor = quarantine?.floor, server.status.last >= floor { quarantine = nil }
  }

  // MARK: Snapshots

  /// Whether another thread does something for the server.
  var hasLongEvent: Bool { longEvent != nil }

  /// Whether something waits for that thread.
  var needsLongEvent: Bool { isSnapshotDue || arrivedSnapshot != nil }

  /// What another thread does with a snapshot, in braft's words.
  var snapshotStatus: String {
    switch longEvent?.event {
    case .snapshotDue?: "saving"
    case .snapshotArrived?: "loading"
    case nil: "idle"
    }
  }

  /// Has a snapshot taken, unless one is being taken.
  func askForSnapshot() {
    if case .snapshotDue? = longEvent?.event { return }
    isSnapshotDue = true
  }

  /// Has another thread begin with what takes long. All effects must have been performed.
  func beginLongEvent(on disk: FileDisk, by queue: DispatchQueue) {
    guard longEvent == nil else { return }
    let event: BackgroundSnapshot<Server>.Event
    if let (chunk, sender) = arrivedSnapshot {
      event = .snapshotArrived(chunk, from: sender)
      arrivedSnapshot = nil
    } else if isSnapshotDue {
      event = .snapshotDue
      isSnapshotDue = false
    } else {
      return
    }
    hasWritten = false
    longEvent = .begin(event, of: server, in: group, on: disk, by: queue)
  }

  /// Continues with what another thread has done, if it is ready. Returns the answer if that was a compaction.
  func finishLongEvent() throws(DiskFailure) -> Compaction? {
    guard let longEvent else { return nil }
    let end = longEvent.use { outcome in
      Result { () throws(DiskFailure) in
        switch longEvent.event {
        case .snapshotDue: try compact(outcome)
        case .snapshotArrived(let chunk, let sender): try install(outcome, chunk, from: sender)
        }
      }
    }
    guard let end else { return nil }
    longEvent.end()
    self.longEvent = nil
    return try end.get()
  }

  private func compact(_ outcome: BackgroundSnapshot<Server>.Outcome) throws(DiskFailure) -> Compaction {
    let (answer, effects): (Compaction, [Effect])
    switch outcome {
    case .compacted(let copy): (answer, effects) = server.compact(like: copy)
    case .taken(let last, let data): (answer, effects) = server.compact(through: last, data)
    case .postponed: return .postponed
    case .none, .installed: return .outdated(by: server.base)
    case .failed(let failure): throw failure
    }
    self.effects.add(effects)
    return answer
  }

  /// Goes on as the copy that has installed the snapshot. What only the server itself has received meanwhile is lost.
  /// If it has written nothing, and is not about to, these were heartbeats, and requests that clients repeat. Otherwise
  /// the snapshot is installed anew.
  private func install(
    _ outcome: BackgroundSnapshot<Server>.Outcome, _ chunk: InstallSnapshot, from sender: ServerID
  ) throws(DiskFailure) -> Compaction? {
    switch outcome {
    case .installed where hasWritten || !effects.isEmpty: arrivedSnapshot = (chunk, sender)
    case .installed(let copy, let effects):
      server = copy
      self.effects.add(effects)
    case .failed(let failure): throw failure
    case .compacted, .taken, .postponed, .none: effects.add(server.receive(.installSnapshot(chunk), from: sender))
    }
    return nil
  }

  // MARK: Effects

  /// Takes the effects that wait, in the order in which they are to be performed.
  func takeEffects() -> GroupCommit.Schedule {
    var group = GroupCommit()
    swap(&group, &effects)
    let schedule = group.schedule(after: durable)
    hasWritten =
      hasWritten || schedule.write != nil || schedule.rest.contains { if case .write = $0 { true } else { false } }
    return schedule
  }

  /// Notes that everything up to now is on the disk, and returns the server's status.
  @discardableResult
  func synced() -> Status {
    let status = server.statusWithoutCopy()
    durable = status
    return status
  }

  /// The voters and learners of the server's configuration.
  var members: ServerSet { server.configurationWithoutCopy().members }

  /// Chooses the spare followers anew, by what the leader knew of their logs at the last sync.
  func chooseSpares(of leader: ServerID) {
    if let durable { spares.choose(of: leader, durable, in: server.configurationWithoutCopy()) }
  }

  /// The server's role, if it has begun or ceased to lead since the last call.
  func takeChangeOfRole() -> Status? {
    guard let status = durable, status.role != role else { return nil }
    defer { role = status.role }
    return status.isLeader || role == .leader ? status : nil
  }
}

/// The number of a group, from 0 on. A Redis client selects it as its database.
package typealias GroupID = Int

extension ProcessServer {
  /// The status. To read a property of an object Swift first copies it, here a whole server, but not to change it.
  fileprivate mutating func statusWithoutCopy() -> Status { status }

  /// The configuration, likewise.
  fileprivate mutating func configurationWithoutCopy() -> Configuration { configuration }
}
