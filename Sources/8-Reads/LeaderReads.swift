import Vocabulary

/// The state that a server keeps for reads while it is the leader.
public struct LeaderReads: Hashable, Sendable {
  /// The term in which the server is the leader.
  public let term: Term
  /// The index of the first entry from the leader's term.
  private let first: Index
  /// The confirmation rounds, which check that the server is still the leader.
  public var rounds: ReadRounds
  /// The lease, during which reads need no confirmation.
  public var lease: LeaderLease
  /// The rounds of heartbeats that started the latest leases.
  private var heartbeats = HeartbeatRounds()

  /// Creates the state for a new leader whose first entry is at index `first`.
  public init(by leader: ServerID, in term: Term, first: Index, _ settings: Settings) {
    self.term = term
    self.first = first
    rounds = ReadRounds(by: leader, in: term)
    lease = LeaderLease(settings)
  }

  /// Returns whether this leader's `commitIndex` is certain to cover every entry that was committed in earlier terms
  /// (§8).
  public func knowsCommitted(_ commitIndex: Index) -> Bool {
    // hole 8.10: return false
    // A new leader's log contains all committed entries, but its commit index is only what it had learned as a
    // follower, which can miss a write that has completed. All of those entries precede `first`, so committing that
    // entry covers them. It cannot commit them any sooner (§5.4.2).
    commitIndex >= first
    // end of hole 8.10
  }

  // MARK: Leases

  /// Starts a lease with the requested heartbeats, unless the next heartbeats are still in the first half of the newest
  /// lease.
  ///
  /// Each lease ends the one before last. If a short heartbeat interval set the pace, leases would end before a distant
  /// quorum could acknowledge them. Starting fewer leases never makes one last longer than its timer, so it is safe.
  mutating func beginLease(with requested: [Effect], every interval: Duration, into effects: inout Effects) {
    heartbeats.untilRenewal -= interval
    guard heartbeats.untilRenewal < interval, let round = heartbeats.add(requested) else { return }
    lease.begin(with: round, into: &effects)
    // The lease's timer gives its duration.
    if case .arm(_, let duration)? = effects.list.last { heartbeats.untilRenewal = duration.lowerBound / 2 }
  }

  /// Ends the lease whose timer has expired.
  mutating func leaseTimerFired(_ timer: Timer) {
    lease.timerFired(timer)
    // Heartbeats can be late, so counting them may overestimate how much of the newest lease is left.
    heartbeats.untilRenewal = .zero
  }

  /// Counts a reply to AppendEntries toward the leader's leases, exactly if it proves that its sender is sticky for
  /// this leader (thesis §6.4.1).
  ///
  /// The reply may answer any request that this server has ever sent, and request numbers start again in every term.
  /// The lease counts in rounds of heartbeats, which `heartbeats` finds for the requests of the current term.
  mutating func receivePromise(_ reply: AppendEntries.Reply, from follower: ServerID) {
    // hole 8.23
    // A refusal is a reply to a request from an earlier term, so its request number is meaningless in this term. A
    // conflict counts, because the follower accepted the leader, although not its entries.
    guard reply.term == term && reply.outcome != .refused else { return }
    guard let round = heartbeats.latest(upTo: reply.number, sentTo: follower) else { return }
    lease.receivedReply(to: round, from: follower)
    // end of hole 8.23
  }
}

extension LeaderReads {
  /// Numbers the rounds of heartbeats that start leases. Request numbers cannot identify a round, because the wrapped
  /// server may count its requests to each follower separately.
  fileprivate struct HeartbeatRounds: Hashable, Sendable {
    private struct Round: Hashable, Sendable {
      let number: RequestNumber
      /// The number of the first request to each follower.
      var requests: [ServerID: RequestNumber] = [:]
    }

    /// The last two rounds. No earlier one still has a lease.
    private var rounds: [Round] = []
    /// The time from the latest heartbeat until the newest lease is half over.
    var untilRenewal = Duration.zero

    /// Records the heartbeats among these effects as the next round, and returns its number, or nil if there are none.
    mutating func add(_ effects: [Effect]) -> RequestNumber? {
      var round = Round(number: RequestNumber((rounds.last?.number.number ?? 0) + 1))
      for case .send(.appendEntries(let request), let follower) in effects where round.requests[follower] == nil {
        round.requests[follower] = request.number
      }
      guard !round.requests.isEmpty else { return nil }
      rounds = rounds.suffix(1) + [round]
      return round.number
    }

    /// Returns the latest round that is known to have begun by the time that a request was sent.
    func latest(upTo request: RequestNumber, sentTo follower: ServerID) -> RequestNumber? {
      rounds.last { round in round.requests[follower].map { $0 <= request } ?? false }?.number
    }
  }
}
