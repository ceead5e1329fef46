import Vocabulary

/// A read that waits, and the server that answers it.
struct Read: Hashable {
  let id: ReadID
  let server: ServerID
  let command: [UInt8]
  /// Up to where the log has to be applied first, as far as that is known.
  var index: Index?
}

/// What exists while a server leads: one term, the reads to be confirmed, and its leases.
struct LeaderReadState: Hashable {
  /// What a quorum has promised in reply to heartbeats from this number on.
  private struct Lease: Hashable {
    let timer: Timer
    let first: RequestNumber
    var supporters: ServerSet
  }

  let id: ServerID
  let term: Term
  /// The first entry of the term.
  let first: Index
  private(set) var waiting: [Read] = []
  private(set) var confirming: [Read] = []
  private var round = RequestNumber.zero
  private var supporters: ServerSet = []
  private var leases: [Lease] = []
  private var isGivenAway = false

  init(of id: ServerID, in term: Term, first: Index, taking reads: [Read]) {
    (self.id, self.term, self.first, waiting) = (id, term, first, reads)
  }

  var reads: [Read] { confirming + waiting }

  mutating func add(_ read: Read) { if !reads.contains(read) { waiting.append(read) } }

  // MARK: Rounds

  mutating func note(_ reply: ConfirmLeadership.Reply, of voter: ServerID) {
    if reply.term == term, reply.round == round { supporters.insert(voter) }
  }

  /// The question to all voters that have not replied, if a round is under way.
  func questions(in configuration: Configuration) -> [Effect] {
    if confirming.isEmpty { return [] }
    let question = Message.confirmLeadership(ConfirmLeadership(term: term, round: round))
    return configuration.voters.subtracting(supporters).map { .send(question, to: $0) }
  }

  /// The reads that are confirmed by now. Then the next round begins, and its questions are returned, too.
  mutating func advance(in configuration: Configuration) -> (confirmed: [Read], questions: [Effect]) {
    var confirmed: [Read] = []
    var effects: [Effect] = []
    while true {
      if configuration.hasQuorum(supporters) { (confirmed, confirming) = (confirmed + confirming, []) }
      guard confirming.isEmpty, !waiting.isEmpty else { return (confirmed, effects) }
      (confirming, waiting, round, supporters) = (waiting, [], round.next, [id])
      effects = questions(in: configuration)
    }
  }

  // MARK: Leases

  /// Begins a lease right before heartbeats leave.
  mutating func beginLease(with heartbeats: [Effect], _ settings: Settings) -> [Effect] {
    guard !isGivenAway, settings.reads.way == .lease else { return [] }
    for case .send(.appendEntries(let heartbeat), _) in heartbeats {
      let timer = Timer("lease from \(heartbeat.number)")
      let duration = settings.election.minimumTimeout * (100 - settings.reads.clockDrift) / 100
      leases.append(Lease(timer: timer, first: heartbeat.number, supporters: [id]))
      return [.arm(timer, duration...duration)]
    }
    return []
  }

  mutating func note(_ reply: AppendEntries.Reply, of follower: ServerID) {
    guard reply.term == term, reply.outcome != .refused else { return }
    for place in leases.indices where leases[place].first <= reply.number { leases[place].supporters.insert(follower) }
  }

  mutating func end(_ timer: Timer) { leases.removeAll { $0.timer == timer } }

  mutating func giveAway() { (isGivenAway, leases) = (true, []) }

  func hasLease(in configuration: Configuration) -> Bool {
    configuration.voters.contains(id) && leases.contains { configuration.hasQuorum($0.supporters) }
  }
}
