import Vocabulary

/// Keeps a server that was started from a copied folder out of elections until that is safe.
///
/// The copy may predate votes and entries that the server acknowledged. Each of those involved a quorum, so some other
/// member of that quorum still has it. The server first waits to hear from a member of every quorum that it was part
/// of. After that it supports only candidates whose logs are as up to date as all that it has heard of.
struct Quarantine {
  /// The most up-to-date log that the others have reported, once enough of them have.
  private(set) var floor: LogPosition?
  /// The election timeout, with which the timer is restarted instead of starting an election.
  let timeout: ClosedRange<Duration>

  init(timeout: ClosedRange<Duration>) { self.timeout = timeout }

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

  /// Sets the floor if enough voters have reported their logs.
  ///
  /// - Returns: the latest term that any of them has reported, if the floor was set by this call.
  mutating func setFloor(
    from reports: [ServerID: LogEnd], for server: ServerID, in configuration: Configuration
  ) -> Term? {
    let unheard = configuration.voters.subtracting(ServerSet(reports.keys)).subtracting([server])
    guard floor == nil, unheard.isEmpty || !configuration.hasQuorum(unheard.union([server])) else { return nil }
    floor = reports.values.map(\.last).max() ?? .origin
    return reports.values.map(\.term).max()
  }
}
