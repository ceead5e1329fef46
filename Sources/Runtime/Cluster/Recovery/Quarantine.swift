import Vocabulary

/// Keeps a server that started from a copied folder out of elections until it can safely take part.
///
/// The copy may predate votes and entries that the server acknowledged. Each of those involved a quorum, so another
/// member of that quorum still has it. The server first waits to hear from a member of every quorum that it belongs
/// to. It then votes only for candidates whose logs are at least as up to date as all of the reported logs.
struct Quarantine {
  /// The end of the most up-to-date reported log, or nil until enough peers have reported.
  private(set) var floor: LogPosition?
  /// The voters that have yet to report or, once there is a floor, the peer with whose log the server must catch up.
  private(set) var awaited: ServerSet = []
  private let method: MembershipSettings.Method

  init(_ settings: Settings) { method = settings.membership.method }

  /// Whether the server may handle a message.
  func admits(_ message: Message) -> Bool {
    guard let floor else { return false }
    switch message {
    case .requestVote(let request), .requestVoteInTransfer(let request): return request.last >= floor
    case .preVote(let request): return request.last >= floor
    case .timeoutNow: return false
    default: return true
    }
  }

  /// Sets the floor if enough voters have reported their logs. `last` and `configuration` are those of the copy.
  ///
  /// - Returns: the highest reported term, if this call set the floor.
  mutating func setFloor(
    from reports: [ServerID: PeerReport], for server: ServerID, last: LogPosition, configuration: Configuration
  ) -> Term? {
    guard floor == nil else { return nil }
    let newest = reports.max { ($0.value.last, $1.key) < ($1.value.last, $0.key) }
    let heard = ServerSet(reports.keys).union([server])
    awaited = []
    for voters in voterSets(of: newest.flatMap { $0.value.last > last ? $0.value : nil }, own: configuration) {
      let unheard = voters.subtracting(heard)
      if Configuration(voters: voters).canDecide(with: unheard.union([server])) { awaited.formUnion(unheard) }
    }
    guard awaited.isEmpty else { return nil }
    floor = newest?.value.last ?? .origin
    if let newest { awaited = [newest.key] }
    return reports.values.map(\.term).max()
  }

  /// The sets of voters whose majorities may have made the latest decisions.
  ///
  /// The membership may have changed since the copy was made, so a more up-to-date log takes precedence. The two sets
  /// of a joint configuration count separately, because a server that has not reported may use either alone.
  private func voterSets(of newer: PeerReport?, own: Configuration) -> [ServerSet] {
    guard let newer else { return own.groups }
    // An uncommitted single-server change can still be undone, and does not record the voters that it replaced.
    let mayBeUndone = method == .singleServer && newer.configurationIndex > newer.committed.index
    return newer.configuration.groups + (mayBeUndone ? own.groups : [])
  }
}
