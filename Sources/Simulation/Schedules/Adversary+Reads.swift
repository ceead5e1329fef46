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

  /// Cuts a server off while the others complete a write, and then reads there. Only older messages reach it.
  mutating func outdate(_ victim: ServerID) throws(Violation) {
    let rest = cluster.servers.subtracting([victim])
    if leads(victim) {
      if random.chance(0.5) { try replicate(from: victim, to: subset(of: rest, probability: 0.8)) }
      if random.chance(0.3) { try handle(.transfer(to: random.chance(0.7) ? pick(Array(rest)) : nil), at: victim) }
    }
    // The others answer what it has sent, but their replies are delayed.
    if random.chance(0.6) { try startRead(at: victim) }
    for item in take({ $0.sender == victim }) where random.chance(0.8) { try deliver(item) }
    let delayed = take { $0.receiver == victim }

    if leads(victim) || random.chance(0.3) { try hurryElection(in: rest) }
    if let client = try startCall() { try serve(client, by: rest, limit: 60) }
    _ = take { $0.sender == victim || $0.receiver == victim }

    if random.chance(0.5) { try handle(.timer(.heartbeat), at: victim) }
    let readsFirst = random.chance(0.5)
    if readsFirst { try startRead(at: victim) }
    if random.chance(0.3) { try handle(.timer(.heartbeat), at: victim) }
    _ = take { $0.sender == victim }
    for item in delayed { try deliver(item) }
    if !readsFirst { try read(at: victim) }
    try talk([victim], and: visitor, limit: 4)
  }

  /// Elects a leader as soon as these servers allow it, which is too soon if one of them breaks its promise.
  private mutating func hurryElection(in group: ServerSet) throws(Violation) {
    let term = cluster.leader.flatMap { cluster.status($0)?.term }
    func isOver(_ cluster: borrowing CheckedCluster<Server>) -> Bool {
      cluster.leader.map { group.contains($0) && cluster.status($0)?.term != term } ?? false
    }
    let transfer = runner.messages.items.last { if case .message(.timeoutNow, _, _) = $0.route { true } else { false } }
    if let transfer { try deliver(transfer) }
    try talk(group, limit: 5 * group.count, until: isOver)
    if !isOver(cluster), random.chance(0.4) {
      for id in group {
        try restart(id)
        if random.chance(0.3) { try replayMessages(to: id) }
      }
    }
    guard let candidate = group.max(by: { cluster.log($0).count < cluster.log($1).count }) else { return }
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

extension ScheduledCommand.Route {
  fileprivate var sender: ServerID? { if case .message(_, let sender, _) = self { sender } else { nil } }
  fileprivate var receiver: ServerID? { if case .message(_, _, let receiver) = self { receiver } else { nil } }
}
