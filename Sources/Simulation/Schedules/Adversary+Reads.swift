import Checkers
import Simulator
import Vocabulary

/// The adversary's moves against reads that bypass the log.
extension Adversary {
  mutating func read(at id: ServerID) throws(Violation) {
    try startRead(at: id)
    if random.chance(0.3) { try replayMessages(to: id) }
    try talk(subset(of: cluster.servers, probability: 0.6).union([id]), and: visitor, limit: pick([2, 12]))
    try talk([id], and: visitor, limit: 4)
  }

  /// Reads at a new leader and its followers while it takes over, just after the old one has completed a write.
  mutating func readDuringTakeover(by heir: ServerID) throws(Violation) {
    guard let client = try startCall() else { return }
    try serve(client, by: subset(of: cluster.servers, probability: 0.8).union([heir]), limit: 40)
    try elect(heir, by: cluster.servers.subtracting(cluster.leader.map { [$0] } ?? []), attempts: 2)
    for _ in 0..<4 {
      for id in [heir, pick(Array(cluster.servers))] { try startRead(at: id) }
      for item in take({ _ in true }) {
        if random.chance(0.7) { try deliver(item) } else { inFlight.append(item) }
      }
    }
  }

  /// Cuts a server off while the others complete a write, and then reads there. Only older messages reach it.
  mutating func outdate(_ victim: ServerID) throws(Violation) {
    let rest = cluster.servers.subtracting([victim])
    var forgetful: ServerSet = []
    var old: [SentMessages.Item] = []
    if leads(victim) {
      try replicate(from: victim, to: rest)
      switch number(below: 5) {
      case 0: old = try reelect(victim, by: rest)
      case 1: try withholdTransfer(from: victim, to: rest)
      case 2: forgetful = try narrowLease(of: victim, among: rest)
      default: break
      }
    }
    // The others answer what it has sent, but their replies may be delayed.
    try handle(.timer(.heartbeat), at: victim)
    try startRead(at: victim)
    for item in take({ $0.sender == victim }) where forgetful.isEmpty { try deliver(item) }
    if random.chance(0.5) { for item in take({ $0.receiver == victim }) { try deliver(item) } }
    old += runner.messages.items.filter { $0.route.receiver == victim }.suffix(3 * rest.count)

    if leads(victim) || random.chance(0.3) { try hurryElection(in: rest, restarting: forgetful) }
    if let client = try startCall() { try serve(client, by: rest, limit: 60) }

    try startRead(at: victim)
    try handle(.timer(.heartbeat), at: victim)
    for item in old.reversed() { try deliver(item) }
    try startRead(at: victim)
    for kind in [Message.Kind.confirmLeadership, .confirmLeadershipReply] {
      for item in take({ $0.kind == kind }).suffix(rest.count) { try deliver(item) }
    }
    _ = take { $0.sender == victim || $0.receiver == victim }
    try talk([victim], and: visitor, limit: 4)
  }

  /// Gives a leader a new term. Returns the replies to requests from its old one, from before and after the election.
  private mutating func reelect(_ leader: ServerID, by rest: ServerSet) throws(Violation) -> [SentMessages.Item] {
    // The old term's requests get higher numbers than the new term's will reach.
    for _ in 0..<8 { try handle(.timer(.heartbeat), at: leader) }
    inFlight = inFlight.suffix(rest.count)
    for _ in 0..<2 {
      try startRead(at: leader)
      try talk(cluster.servers, limit: 4 * rest.count)
    }
    let old = runner.messages.items.suffix(8 * rest.count)
    try restart(leader)
    try elect(leader, by: rest, attempts: 2)
    try talk(cluster.servers, limit: 6 * rest.count)
    for item in old where item.route.sender == leader { try deliver(item) }
    return (old + take { _ in true }).filter { $0.route.receiver == leader }
  }

  /// Begins a transfer whose TimeoutNow is delayed, perhaps until the leader has given up and gone on.
  private mutating func withholdTransfer(from leader: ServerID, to rest: ServerSet) throws(Violation) {
    if random.chance(0.5) { try propose(to: leader) }
    try handle(.transfer(to: random.chance(0.5) ? pick(Array(rest)) : nil), at: leader)
    try talk(cluster.servers, withholding: .timeoutNow)
    guard random.chance(0.4) else { return }
    try fireIfArmed(Timer("transfer"), of: leader)
    try handle(.timer(.heartbeat), at: leader)
    try talk(cluster.servers, withholding: .timeoutNow)
  }

  /// Lets a leader reach only as many followers as it needs, until the others' promises have ended. Returns the former.
  private mutating func narrowLease(of leader: ServerID, among rest: ServerSet) throws(Violation) -> ServerSet {
    var backers = rest
    while backers.count > cluster.servers.count / 2 { backers.remove(pick(Array(backers))) }
    if random.chance(0.5) {
      // They have not even voted for it.
      try restart(leader)
      try elect(leader, by: rest.subtracting(backers), attempts: 2)
    }
    for _ in 0..<3 {
      try wait(cluster.simulation.settings.election.minimumTimeout / 3)
      inFlight = []
      try replicate(from: leader, to: backers)
    }
    return backers
  }

  private mutating func talk(_ group: ServerSet, withholding kind: Message.Kind) throws(Violation) {
    for _ in 0..<4 * group.count {
      _ = take { $0.kind == kind }
      try talk(group, limit: 1)
    }
    _ = take { $0.kind == kind }
  }

  /// Elects a leader as soon as these servers allow it, which is too soon if one of them breaks its promise.
  private mutating func hurryElection(in group: ServerSet, restarting forgetful: ServerSet) throws(Violation) {
    let term = cluster.leader.flatMap { cluster.status($0)?.term }
    func isOver(_ cluster: borrowing CheckedCluster<Server>) -> Bool {
      cluster.leader.map { group.contains($0) && cluster.status($0)?.term != term } ?? false
    }
    if let transfer = runner.messages.items.last(where: { $0.route.kind == .timeoutNow }) { try deliver(transfer) }
    try talk(group, limit: 5 * group.count, until: isOver)
    for id in forgetful {
      try restart(id)
      // A request from an earlier term is refused, so it renews no promise.
      let stale = runner.messages.items.last { $0.route.receiver == id && $0.isAppendEntries(before: term ?? .zero) }
      if let stale { try deliver(stale) }
    }
    let candidates = group.subtracting(forgetful)
    guard let candidate = candidates.max(by: { cluster.log($0).count < cluster.log($1).count }) else { return }
    for _ in 0..<12 where !isOver(cluster) {
      try handle(.timer(.election), at: candidate)
      try talk(group, limit: 5 * group.count, until: isOver)
      if !isOver(cluster) { try wait(cluster.simulation.settings.election.minimumTimeout / 8) }
    }
    if !isOver(cluster) { try elect(candidate, by: group, attempts: 1) }
  }

  private mutating func startRead(at id: ServerID) throws(Violation) {
    if let command = users?.read { try request(.command(command, in: .zero), .linearizable, at: id) }
  }
}

extension SentMessages.Item {
  fileprivate func isAppendEntries(before term: Term) -> Bool {
    guard case .server(let envelope) = message else { return false }
    return envelope.message.kind == .appendEntries && envelope.message.term < term
  }
}
