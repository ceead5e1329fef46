import Checkers
import Simulator
import Vocabulary

/// The adversary's random moves.
extension Adversary {
  enum Move: CaseIterable {
    case elect, contest, propose, replicateToOne, replicateToSome, replay, restart, compact, timeOut, disturb
    case race, commit, outrun, change, abandonChange, transfer, idle
    case call, rounds, rewind, strandCall, pileUp, replayCall, read, outdate, readEarly

    /// The frequencies that an attack may give the move.
    var weights: [Int] {
      switch self {
      case .elect: [1, 3, 6]
      case .contest, .race, .replicateToSome: [0, 2]
      case .propose, .commit: [2, 5]
      case .replicateToOne: [4, 10]
      case .replay: [0, 2, 6]
      case .restart, .transfer: [0, 0, 1, 2]
      case .compact, .outrun, .change, .abandonChange: [0, 3, 6]
      case .timeOut, .idle: [0, 0, 1]
      case .disturb: [1, 1, 4]
      case .call: [2, 8, 16]
      case .rounds: [40, 80]
      case .rewind: [4, 12]
      case .strandCall: [12, 36]
      case .pileUp, .replayCall: [0, 6, 16]
      case .read, .readEarly: [2, 6]
      case .outdate: [12, 36]
      }
    }
  }

  var availableMoves: [Move] {
    Move.allCases.filter { move in
      switch move {
      case .replay, .restart, .disturb, .timeOut: true
      case .elect, .contest, .race, .commit, .replicateToOne, .replicateToSome: !cluster.groups.isEmpty
      case .propose: acceptsProposals
      case .idle: Server.holdsStateMachine
      case .compact, .outrun: Server.compactsLog
      case .change, .abandonChange: changesMembers
      case .transfer: supports(.transfer(to: nil))
      case .call: users != nil
      case .rounds, .rewind: users != nil && cluster.groups.count != 1
      case .strandCall, .pileUp, .replayCall: users != nil && users?.read == nil
      case .read, .outdate, .readEarly: users?.read != nil && cluster.servers.count > 1
      }
    }
  }

  var acceptsProposals: Bool { supports(.proposal([])) && !Server.holdsStateMachine }

  var changesMembers: Bool { supports(.change(.add(1))) && cluster.groups.count == 1 }

  func supports(_ event: Step.Event) -> Bool { runner.requests.handler(for: event) != nil }

  mutating func make(_ move: Move) throws(Violation) {
    let any = pick(Array(cluster.servers))
    let group = cluster.group(of: any)?.servers ?? cluster.servers
    let leaders = group.filter(leads)
    let leader = leaders.contains(favorite) && random.chance(0.75) ? favorite : random.element(of: leaders)
    switch (move, leader) {
    case (.contest, _): try contest(any, in: group)
    case (.race, _): try race(any, in: group)
    case (.replay, _): try replayOldMessages()
    case (.restart, _): for id in random.chance(0.2) ? group : [any] { try restart(id) }
    case (.compact, _): try compact(random.chance(0.5) ? leader ?? any : any)
    case (.timeOut, _): try fireRandomTimer(of: any)
    case (.disturb, _): try disturb()
    case (.call, _): try makeCall()
    case (.rounds, _): try runRounds()
    case (.rewind, _): try rewind(any)
    case (.strandCall, _): try strandCall()
    case (.pileUp, _): try pileUpCalls()
    case (.replayCall, _): try replayCall(of: nil)
    case (.read, _): try read(at: random.chance(0.7) ? random.element(of: leaders) ?? any : any)
    case (.readEarly, _): try readDuringTakeover(by: any)
    case (.outdate, let leader?): try outdate(random.chance(0.8) ? leader : any)
    case (.elect, _), (_, nil): try replaceLeader(with: any, in: group)
    case (.propose, let leader?): try propose(to: random.chance(0.85) ? leader : any)
    case (.replicateToOne, let leader?): try replicate(from: leader, toOneOf: group)
    case (.replicateToSome, let leader?): try replicate(from: leader, to: subset(of: group, probability: 0.6))
    case (.commit, let leader?): try commitThinly(at: leader)
    case (.outrun, let leader?): try outrun(any, by: leader)
    case (.idle, let leader?): for _ in 0..<10 { try handle(.timer(.heartbeat), at: leader) }
    case (.change, let leader?): try change(group, at: leader)
    case (.abandonChange, let leader?): try abandonChange(in: group, at: leader)
    case (.transfer, let leader?): try handle(.transfer(to: any), at: leader)
    }
  }

  // MARK: Replication

  /// Asks a server to append an entry. A service writes its own, so a client asks it for a session instead.
  mutating func propose(to id: ServerID) throws(Violation) {
    guard acceptsProposals else { return Server.holdsStateMachine ? try openSession(at: id) : () }
    try handle(.proposal(Array("c\(runner.executed.count)".utf8)), at: id)
  }

  mutating func replicate(from leader: ServerID, to followers: ServerSet) throws(Violation) {
    try handle(.timer(.heartbeat), at: leader)
    try talk(followers.subtracting(shunned).union([leader]), limit: 6 * followers.count)
  }

  /// Has a leader commit a new entry with as few followers as it needs.
  mutating func commitThinly(at leader: ServerID) throws(Violation) {
    let count = cluster.log(leader).count
    try propose(to: leader)
    try handle(.timer(.heartbeat), at: leader)
    var followers = Array((cluster.group(of: leader)?.servers ?? []).subtracting(shunned).subtracting([leader]))
    while !followers.isEmpty {
      let follower = followers.remove(at: number(below: followers.count))
      try talk([leader, follower], limit: 16) { $0.status(leader)?.commitIndex.intValue ?? .max > count }
    }
  }

  /// Has a leader commit and compact without a follower, which then needs its snapshot.
  mutating func outrun(_ follower: ServerID, by leader: ServerID) throws(Violation) {
    let earlier = shunned
    shunned.insert(follower)
    try commitThinly(at: leader)
    shunned = earlier
    for _ in 0..<3 where cluster.status(leader)?.base.index != cluster.status(leader)?.commitIndex {
      try compact(leader)
    }
    inFlight.removeAll { if case .message = $0.route { true } else { false } }
    for _ in 0..<2 where follower != leader {
      try handle(.timer(.heartbeat), at: leader)
      try talk([leader, follower], limit: pick([2, 4, 12]))
    }
    if runner.hasSnapshot(for: follower), random.chance(0.5) { try compact(follower) }
  }

  /// Exchanges a few messages with one follower, which may stop halfway through a repair or a snapshot.
  private mutating func replicate(from leader: ServerID, toOneOf group: ServerSet) throws(Violation) {
    guard let follower = random.element(of: group.subtracting(shunned).filter { $0 != leader }) else { return }
    let isSending = inFlight.contains { if case .message(_, leader, follower) = $0.route { true } else { false } }
    if !isSending { try handle(.timer(.heartbeat), at: leader) }
    try talk([leader, follower], limit: pick([1, 1, 2, 2, 4, 12]))
  }

  // MARK: Timers and old messages

  mutating func fireIfArmed(_ timer: Timer, of id: ServerID) throws(Violation) {
    if cluster.simulation.world.deadline(of: timer, at: id) != nil { try handle(.timer(timer), at: id) }
  }

  private mutating func fireRandomTimer(of id: ServerID) throws(Violation) {
    guard !runner.usesLeases else { return try wait(.milliseconds(number(below: 100))) }
    if let timer = random.element(of: cluster.simulation.world.armedTimers(of: id)) { try fireIfArmed(timer, of: id) }
  }

  /// Delivers a message out of order, or loses it.
  private mutating func disturb() throws(Violation) {
    guard !inFlight.isEmpty else { return }
    let item = inFlight.remove(at: number(below: inFlight.count))
    if random.chance(0.7) { try deliver(item) }
  }

  /// Delivers any message that was ever sent, or the latest ones on its route in reverse order.
  private mutating func replayOldMessages() throws(Violation) {
    let sent = Array(runner.messages.items.suffix(pick([12, 200])))
    guard let item = random.element(of: sent) else { return }
    for old in random.chance(0.8) ? [item] : sent.filter({ $0.route == item.route }).suffix(8).reversed() {
      try deliver(old)
    }
  }

  mutating func replayMessages(to id: ServerID) throws(Violation) {
    let probability = pick([0.3, 1])
    let received = runner.messages.items.filter { $0.route.receiver == id }
    for item in received.suffix(16) where random.chance(probability) { try deliver(item) }
  }
}
