import Vocabulary

/// A read that waits, and the server that answers it.
struct Read: Hashable {
  let id: ReadID
  let server: ServerID
  let command: [UInt8]
  /// The read index, once it is known.
  var index: Index?
}

/// A leader's read state for one term: the reads that await confirmation, and its leases.
struct LeaderReadState: Hashable {
  /// What a quorum has promised in reply to heartbeats from this number on.
  private struct Lease: Hashable {
    let timer: Timer
    let firstRequest: RequestNumber
    var acknowledgedBy: ServerSet
  }

  let id: ServerID
  let term: Term
  /// The first entry of the term.
  let firstIndex: Index
  private(set) var waiting: [Read] = []
  private(set) var confirming: [Read] = []
  private var round = RequestNumber.zero
  private var acknowledgedBy: ServerSet = []
  private var leases: [Lease] = []
  private var areLeasesRevoked = false

  init(of id: ServerID, in term: Term, firstIndex: Index, taking reads: [Read]) {
    (self.id, self.term, self.firstIndex, waiting) = (id, term, firstIndex, reads)
  }

  var reads: [Read] { confirming + waiting }

  mutating func add(_ read: Read) { if !reads.contains(read) { waiting.append(read) } }

  // MARK: Rounds

  mutating func record(_ reply: ConfirmLeadership.Reply, of voter: ServerID) {
    if reply.term == term, reply.round == round { acknowledgedBy.insert(voter) }
  }

  /// The requests to all voters that have not replied, if a round is under way.
  func confirmationRequests(in configuration: Configuration) -> [Effect] {
    if confirming.isEmpty { return [] }
    let request = Message.confirmLeadership(ConfirmLeadership(term: term, round: round))
    return configuration.voters.subtracting(acknowledgedBy).map { .send(request, to: $0) }
  }

  /// The reads that are confirmed by now. Then the next round begins, and its requests are returned, too.
  mutating func advance(in configuration: Configuration) -> (confirmed: [Read], confirmationRequests: [Effect]) {
    var confirmed: [Read] = []
    var effects: [Effect] = []
    while true {
      if configuration.hasQuorum(acknowledgedBy) { (confirmed, confirming) = (confirmed + confirming, []) }
      guard confirming.isEmpty, !waiting.isEmpty else { return (confirmed, effects) }
      (confirming, waiting, round, acknowledgedBy) = (waiting, [], round.next, [id])
      effects = confirmationRequests(in: configuration)
    }
  }

  // MARK: Leases

  /// Begins a lease right before heartbeats leave.
  mutating func beginLease(with heartbeats: [Effect], _ settings: Settings) -> [Effect] {
    guard !areLeasesRevoked, settings.reads.mode == .lease else { return [] }
    for case .send(.appendEntries(let heartbeat), _) in heartbeats {
      let timer = Timer("lease from \(heartbeat.number)")
      let duration = settings.election.minimumTimeout * (100 - settings.reads.clockDrift) / 100
      leases.append(Lease(timer: timer, firstRequest: heartbeat.number, acknowledgedBy: [id]))
      return [.arm(timer, duration...duration)]
    }
    return []
  }

  mutating func record(_ reply: AppendEntries.Reply, of follower: ServerID) {
    guard reply.term == term, reply.outcome != .refused else { return }
    for position in leases.indices where leases[position].firstRequest <= reply.number {
      leases[position].acknowledgedBy.insert(follower)
    }
  }

  mutating func expireLease(_ timer: Timer) { leases.removeAll { $0.timer == timer } }

  mutating func revokeLeases() { (areLeasesRevoked, leases) = (true, []) }

  func hasLease(in configuration: Configuration) -> Bool {
    configuration.voters.contains(id) && leases.contains { configuration.hasQuorum($0.acknowledgedBy) }
  }
}
