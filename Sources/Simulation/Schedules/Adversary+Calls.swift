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
      if random.chance(round == 0 ? 0.5 : 0.25) { shunned = random.chance(0.4) ? [] : [pick(Array(cluster.servers))] }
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

  /// Delivers a server's old requests again, and then reads from every majority before anything can be repaired.
  mutating func rewind(_ id: ServerID) throws(Violation) {
    if random.chance(0.5) { try restart(id) }
    let old = runner.messages.items.filter { if case .request(_, id) = $0.route { true } else { false } }.suffix(20)
    let probability = pick([0, 0.3, 1])
    for item in random.chance(0.5) ? old.reversed() : Array(old) where random.chance(probability) { try deliver(item) }
    guard cluster.groups.isEmpty, let read = users?.finalCommands.last, let reader = cluster.simulation.clients.ids.last
    else { return }
    for absent in cluster.servers {
      if isIdle(reader) { try execute(.call(read, reader)) }
      try serve(reader, by: cluster.servers.subtracting([absent]), limit: 2 * cluster.servers.count)
    }
  }

  /// Leaves a call in doubt: its request arrives, perhaps twice, but its client hears nothing until much has changed.
  mutating func strandCall() throws(Violation) {
    guard let client = try startCall() else { return }
    // A call that has just ended leaves the client with a session, and with the address of the leader.
    try serve(client, by: cluster.servers, limit: 40)
    guard isIdle(client), try startCall(by: client) != nil else { return }
    guard let request = inFlight.last, case .request(client, let server) = request.route else { return }
    let group = cluster.group(of: server)?.servers ?? cluster.servers
    inFlight.removeLast()
    // An entry in front of the request's takes the index of the next leader's no-op.
    if random.chance(0.5) { try openSession(at: server) }
    try deliver(request)
    if random.chance(0.3) {
      if let other = try startCall() { try talk([server], and: other, limit: 1) }
      try deliver(request)
    }
    switch number(below: 4) {
    case 0: break
    case 1: for item in take({ $0.sender == server }) { try deliver(item) }
    default: try replicate(from: server, to: subset(of: group, probability: pick([0.5, 1, 1])))
    }
    if random.chance(0.8) { _ = take { $0.client == client } }

    if random.chance(0.6), let heir = random.element(of: Array(group.subtracting([server]))) {
      try elect(heir, by: group.subtracting([server]), attempts: 2)
      // The retry arrives before the new leader has executed the first copy.
      if random.chance(0.4) { try serve(client, by: [heir], limit: 6) }
    }
    for _ in 0..<number(below: 3) {
      guard let other = try startCall(), other != client else { continue }
      try serve(other, by: group.subtracting(leads(server) && cluster.leader != server ? [server] : []), limit: 40)
    }
    if let leader = cluster.leader(in: group) {
      // New sessions may evict the client's.
      for _ in 0..<pick([0, 2]) { try openSession(at: leader) }
      // The old leader may learn of the new term and of its commits from a single message.
      if random.chance(0.7) { _ = take { _ in true } }
      if random.chance(0.5) { try deliver(request) }
      try replicate(from: leader, to: group)
    }
    try serve(client, by: cluster.servers, limit: 40)
    for _ in 0..<pick([0, 0, 2]) { try replayCall(of: client) }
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
  mutating func replayCall(of chosen: ClientID?) throws(Violation) {
    guard let client = try startCall(by: chosen) else { return }
    try serve(client, by: cluster.servers, limit: pick([0, 1, 6]))
    let old = runner.messages.items.filter { $0.route.client == client }
    for item in old.suffix(12) where random.chance(0.5) { try deliver(item) }
    if random.chance(0.5) { _ = take { $0.client == client } }
    try serve(client, by: cluster.servers, limit: 40)
  }

  private mutating func replayOldRequest() throws(Violation) {
    let requests = runner.messages.items.suffix(pick([12, 100])).filter {
      if case .request = $0.route { true } else { false }
    }
    if let request = random.element(of: requests) { try deliver(request) }
  }
}
