import Vocabulary

/// A `RAFT RESET`, and the conditions under which it is safe.
///
/// `resetPeers` makes one server's log authoritative without consulting any other server. The host therefore first
/// collects a report from each peer, and refuses if the reset could discard a committed entry that a survivor has.
struct Reset {
  /// The server that received the command.
  let server: ServerID
  /// The survivors, which become the voters.
  let voters: ServerSet

  /// How long to wait for the reports. A peer that has just started may take a second to connect.
  static let timeout = Duration.seconds(3)

  /// The reason to refuse the reset, or nil if it is safe.
  func refusal(_ log: CommittedLog, _ reports: [ServerID: PeerReport]) -> String? {
    let others = voters.subtracting([server])
    let silent = others.subtracting(ServerSet(reports.keys))
    guard silent.isEmpty else {
      return "cannot compare logs with \(silent), which did not respond: start every survivor, or do not list it"
    }
    // Before lesson 7, a leader without a majority never steps down. It can only be reset itself.
    for peer in ServerSet(reports.keys) {
      guard let leader = reports[peer]?.activeLeader, leader != server else { continue }
      return "\(peer) reports that \(leader) is the leader: if the majority is lost, retry, or send the reset to "
        + "\(leader); otherwise use `raft remove`"
    }
    // A server that has never been added does not vote, so it cannot help to elect the first leader.
    let uninitialized = ServerSet(
      others.filter { reports[$0]?.configuration == Configuration.none && reports[$0]?.last == .origin })
    guard Configuration(voters: voters).canDecide(with: voters.subtracting(uninitialized)) else {
      return "\(uninitialized) cannot vote without a log: list only the survivors, and then use `raft add`"
    }
    let ahead = others.compactMap { id in reports[id].map { (id: id, report: $0) } }
      .filter { !log.hasCommittedEntries(ofLogEndingAt: $0.report.last) }
    guard let newest = ahead.max(by: { $0.report.last < $1.report.last }) else {
      return log.last == .origin ? "\(server) has no log, so the reset would create an empty database" : nil
    }
    if newest.report.last > log.last {
      return
        "the log of \(newest.id) ends at \(newest.report.last.longDescription), but that of \(server) at "
        + "\(log.last.longDescription), so committed entries could be lost: send the reset to \(newest.id)"
    }
    // This log is the most up to date, which makes it the better guess unless it is known to lack a committed entry.
    let lacking = ahead.filter { !log.has(committed: $0.report.committed) }
    let best = lacking.max { $0.report.committed < $1.report.committed }?.id ?? server
    let reason =
      best == server
      ? "and it is not known which entries were committed" : "and \(best) has committed entries that \(server) lacks"
    return "the logs of \(server) and \(best == server ? newest.id : best) conflict, \(reason). Stop the other "
      + "survivors and keep copies of their folders. Then send `raft reset \(best.number)` to \(best)"
  }
}

extension LogPosition {
  /// The position as an operator's message shows it.
  var longDescription: String { "index \(index) in term \(term)" }
}

/// A reset that is waiting for the peers' reports.
struct PendingReset {
  let reset: Reset
  let client: ClientID
  let deadline: MonotonicInstant
}

extension RaftServer {
  /// Moves the server to a later term, as any message from that term would.
  mutating func advance(to term: Term, learnedFrom peer: ServerID) -> [Effect] {
    guard term > status.term else { return [] }
    return receive(.requestVoteReply(RequestVote.Reply(term: term, granted: false)), from: peer)
  }
}

extension Reconfigurable {
  /// Calls `resetPeers` in a term that no peer has reached, so that the new configuration cannot be confused with a
  /// peer's entry at the same index.
  mutating func resetPeers(to voters: ServerSet, after reports: [ServerID: PeerReport]) -> (ChangeAnswer, [Effect]) {
    let latest = reports.max { ($0.value.term, $0.key) < ($1.value.term, $1.key) }
    let first = latest.map { advance(to: $0.value.term, learnedFrom: $0.key) } ?? []
    let (answer, effects) = resetPeers(to: voters)
    return (answer, first + effects)
  }
}
