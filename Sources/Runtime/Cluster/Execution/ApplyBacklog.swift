import Vocabulary

/// Tracks which servers of a group are *busy*: they need more than an election timeout to apply their logs.
///
/// Raft elects a server for the entries that it has stored, but a new leader serves nobody until it has applied them.
struct ApplyBacklog {
  /// The work that this server has done since it last had no entry to apply.
  private var work = (time: Duration.zero, entries: 0)
  /// When each server's latest report expires. A ready server sends none.
  private var reports: [ServerID: MonotonicInstant] = [:]
  private let election: ElectionSettings
  /// Whether the server declines its leader's entries.
  var isFull = false

  init(_ election: ElectionSettings) { self.election = election }

  mutating func recordWork(entries: Int, in time: Duration) {
    work = (work.time + time, work.entries + max(0, entries))
  }

  mutating func finishWork() { work = (.zero, 0) }

  /// Whether this server is busy, at its speed so far. The entry in progress counts as applied.
  func isLong(entries: Int) -> Bool {
    work.time >= election.heartbeatInterval && work.time / (work.entries + 1) * entries > election.timeout.upperBound
  }

  /// Whether the peers have had time to report a backlog that began together with this server's.
  var isComparable: Bool { work.time >= election.minimumTimeout }

  mutating func markBusy(_ id: ServerID, at now: MonotonicInstant) { reports[id] = now + election.timeout.upperBound }

  func busyServers(at now: MonotonicInstant) -> ServerSet { ServerSet(reports.filter { now < $0.value }.keys) }
}
