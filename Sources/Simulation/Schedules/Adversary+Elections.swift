import Checkers
import Simulator
import Vocabulary

/// The adversary's moves that elect leaders.
extension Adversary {
  /// Has a server start elections that only these voters hear of. All other messages are delayed indefinitely.
  mutating func elect(_ id: ServerID, by voters: ServerSet, attempts: Int) throws(Violation) {
    for _ in 0..<attempts where !leads(id) {
      try endPromises(of: voters.union([id]))
      try handle(.timer(.election), at: id)
      try talk(voters.union([id]), limit: 5 * voters.count) { $0.status(id)?.isLeader == true }
    }
  }

  mutating func replaceLeader(with id: ServerID, in group: ServerSet) throws(Violation) {
    favorite = id
    if leads(id) { try depose(id, in: group) }
    let probability = pick([0.35, 0.5, 0.75, 0.75])
    for _ in 0...number(below: 3) { try elect(id, by: subset(of: group, probability: probability), attempts: 1) }
    if random.chance(0.3) { try replayMessages(to: id) }
    if random.chance(0.15) { for voter in group where voter != id { try restart(voter) } }
  }

  /// A server that is deposed without a restart keeps its volatile state, which it must not use in its next term.
  private mutating func depose(_ id: ServerID, in group: ServerSet) throws(Violation) {
    guard random.chance(0.7), let rival = random.element(of: group.filter { $0 != id }) else { return try restart(id) }
    try elect(rival, by: subset(of: group, probability: 0.5), attempts: 1)
    try replicate(from: id, to: [rival])
  }

  /// Tries to elect a second leader in the current term.
  mutating func contest(_ id: ServerID, in group: ServerSet) throws(Violation) {
    if random.chance(0.3) { try talk(subset(of: group, probability: 0.5), limit: 2 * group.count) }
    for voter in subset(of: group, probability: pick([0, 0.4])) { try restart(voter) }
    try elect(id, by: subset(of: group, probability: 0.75), attempts: number(below: 3))
    if random.chance(0.5) { try replayMessages(to: id) }
  }

  /// Has two servers campaign for one term, and disturbs their voters between the two requests.
  mutating func race(_ first: ServerID, in group: ServerSet) throws(Violation) {
    guard let second = random.element(of: Array(group.subtracting([first]))) else { return }
    let voters = group.subtracting([first, second])
    if let leader = cluster.leader(in: voters), supports(.transfer(to: nil)), random.chance(0.5) {
      try transferTwice(from: leader, to: [first, second])
    } else {
      try campaignTogether([first, second], before: voters)
    }
    let secondRequests = take { $0.sender == second }
    for item in take({ $0.sender == first && $0.receiver != second }) { try deliver(item) }
    for item in take({ $0.receiver == first }) { try deliver(item) }
    let disturbance = number(below: 4)
    for voter in voters {
      switch disturbance {
      case 0, 1: try restart(voter)
      case 2: try handle(.timer(.election), at: voter)
      default: try replayMessages(to: voter)
      }
    }
    for item in secondRequests where item.route.receiver != first { try deliver(item) }
    for item in take({ $0.receiver == second && $0.sender != first }) { try deliver(item) }
  }

  /// Makes servers candidates in a new term, and leaves their requests in flight.
  private mutating func campaignTogether(_ rivals: ServerSet, before voters: ServerSet) throws(Violation) {
    for id in voters.union(rivals) where leads(id) { try restart(id) }
    try endPromises(of: voters.union(rivals))
    // The answer to an outdated request tells a voter of the new term before it votes.
    if random.chance(0.5), let voter = random.element(of: Array(voters)) { try handle(.timer(.election), at: voter) }
    let outdated = take { _ in true }.filter { $0.route.sender.map(voters.contains) == true }
    let goal = latestTerm.next
    for rival in rivals {
      for _ in 0..<4 where term(of: rival) < goal {
        _ = take { $0.sender == rival }
        try handle(.timer(.election), at: rival)
        for kind in [Message.Kind.preVote, .preVoteReply] {
          for item in take({ $0.kind == kind }) { try deliver(item) }
        }
      }
    }
    let requests = take { _ in true }
    for item in outdated where item.route.receiver.map(rivals.contains) == true { try deliver(item) }
    for item in take({ _ in true }) { try deliver(item) }
    inFlight = requests
  }

  /// Has a leader give up one transfer and begin another. Both targets then get their TimeoutNow.
  private mutating func transferTwice(from leader: ServerID, to targets: ServerSet) throws(Violation) {
    try replicate(from: leader, to: targets)
    for target in targets {
      try handle(.transfer(to: target), at: leader)
      try fireIfArmed(Timer("transfer"), of: leader)
    }
    for item in take({ _ in true }) where item.route.kind == .timeoutNow { try deliver(item) }
  }

  /// Lets enough time pass that these servers no longer ignore candidates.
  private mutating func endPromises(of servers: ServerSet) throws(Violation) {
    try wait(cluster.simulation.settings.election.minimumTimeout)
    for id in servers { try fireIfArmed(Timer("stickiness"), of: id) }
    inFlight = []
  }
}
