import Checkers
import Simulator
import Vocabulary

/// The adversary's moves that interrupt, repeat and reorder calls.
extension Adversary {
  /// Runs some rounds of a call in which the client itself talks to several servers. What a server misses is lost.
  mutating func runRounds() throws(Violation) {
    guard let client = try startCall(by: random.chance(0.75) ? caller : nil) else { return }
    caller = client
    if random.chance(0.15) { try restart(pick(Array(cluster.servers))) }
    if random.chance(0.15) { try replayOldRequest() }
    for round in 0..<(random.chance(0.6) ? 60 : number(below: 8)) where !isIdle(client) {
      if random.chance(round == 0 ? 0.5 : 0.15) { shunned = random.chance(0.4) ? [] : [pick(Array(cluster.servers))] }
      if !inFlight.contains(where: { $0.route.client == client }) { try execute(.retry(client)) }
      guard try runRound(of: client, without: shunned) else { return }
    }
    // The client's last request reaches few servers, or its last response is lost.
    if !isIdle(client) { _ = try runRound(of: client, without: subset(of: cluster.servers, probability: 0.5)) }
    if random.chance(0.5) { _ = take { $0.client == client } }
  }

  /// Delivers a client's responses, and then the requests that it sends. Returns whether any message arrived.
  private mutating func runRound(of client: ClientID, without absent: ServerSet) throws(Violation) -> Bool {
    let start = runner.executed.count
    for item in take({ if case .response(_, client) = $0 { true } else { false } }) { try deliver(item) }
    for item in take({ $0.client == client }) {
      if case .request(_, let server) = item.route, !absent.contains(server) { try deliver(item) }
    }
    return runner.executed.count > start
  }

  /// Leaves a call in doubt: its request arrives, perhaps twice, but its client hears nothing until much has changed.
  mutating func strandCall() throws(Violation) {
    guard let client = try startCall() else { return }
    // A call that has just ended leaves the client with a session, and with the address of the leader.
    try serve(client, by: cluster.servers, limit: 40)
    guard isIdle(client), try startCall(by: client) != nil else { return }
    guard let request = inFlight.last, case .request(client, let server) = request.route else { return }
    let group = cluster.group(of: server)?.servers ?? cluster.servers
    try deliver(inFlight.removeLast())
    if random.chance(0.5) {
      if let other = try startCall() { try talk([server], and: other, limit: 1) }
      try deliver(request)
    }
    try replicate(from: server, to: subset(of: group, probability: pick([0, 0.5, 1, 1])))
    if random.chance(0.5) { inFlight.removeAll { $0.route.client == client } }

    if random.chance(0.6) { try replaceLeader(with: pick(Array(group)), in: group.subtracting([server])) }
    for _ in 0..<number(below: 3) {
      guard let other = try startCall(), other != client else { continue }
      try serve(other, by: group.subtracting(random.chance(0.5) ? [server] : []), limit: 40)
    }
    if let leader = cluster.leader(in: group) {
      // The old leader may learn of the new term and of its commits from a single message.
      if random.chance(0.7) { _ = take { $0.client == nil } }
      if random.chance(0.5) { try deliver(request) }
      try replicate(from: leader, to: group)
    }
    try serve(client, by: cluster.servers, limit: 40)
  }

  /// Lets all clients' requests pile up at a leader, perhaps a new one, which then commits them together.
  mutating func pileUpCalls() throws(Violation) {
    if random.chance(0.5) { try replaceLeader(with: pick(Array(cluster.servers)), in: cluster.servers) }
    for client in cluster.simulation.clients.ids.dropLast().suffix(3) {
      guard try startCall(by: client) != nil else { return }
      for _ in 0..<4 where try !runRound(of: client, without: []) && random.chance(0.3) { try execute(.retry(client)) }
    }
    _ = take { $0.client == nil }
    if let leader = cluster.leader, random.chance(0.7) { try replicate(from: leader, to: cluster.servers) }
  }

  /// Delivers an old request or response again, often while its client is busy with a later call.
  mutating func replayCall() throws(Violation) {
    guard let client = try startCall() else { return }
    try serve(client, by: cluster.servers, limit: pick([0, 1, 6]))
    let old = runner.messages.items.filter { $0.route.client == client }
    for item in old.suffix(12) where random.chance(0.5) { try deliver(item) }
    try serve(client, by: cluster.servers, limit: 40)
  }

  private mutating func replayOldRequest() throws(Violation) {
    let requests = runner.messages.items.suffix(pick([12, 100])).filter {
      if case .request = $0.route { true } else { false }
    }
    if let request = random.element(of: requests) { try deliver(request) }
  }
}
