import Checkers
import Simulator
import Vocabulary

/// The adversary's moves that change the configuration, until two servers can each find a quorum without the other's.
extension Adversary {
  /// Requests a change, and lets it get some way or all the way.
  mutating func change(_ group: ServerSet, at leader: ServerID) throws(Violation) {
    if random.chance(0.7) { try replicate(from: leader, to: group) }
    try handle(.change(randomChange(of: group.subtracting(shunned).union([leader]))), at: leader)
    let followers = subset(of: group, probability: pick([0.4, 0.7, 1]))
    for _ in 0..<pick([0, 1, 3]) { try replicate(from: leader, to: followers) }
  }

  /// Replaces a leader whose change has reached no other voter. The next one makes another change, or overwrites it.
  mutating func abandonChange(in group: ServerSet, at leader: ServerID) throws(Violation) {
    let rest = group.subtracting([leader])
    guard let heir = random.element(of: Array(rest)) else { return }
    try replicate(from: leader, to: group)
    let newcomers = rest.subtracting(configuration(of: leader).voters)
    try handle(.change(randomChange(of: group)), at: leader)
    try replicate(from: leader, to: newcomers)
    if random.chance(0.4) { try compact(leader) }
    try elect(heir, by: rest, attempts: 2)
    switch number(below: 4) {
    case 0: try handle(.change(randomChange(of: group)), at: heir)
    case 1: try outrun(leader, by: heir)
    default: try replicate(from: heir, to: group)
    }
    if random.chance(0.5) { try secede(leader, from: group) } else { try replaceLeader(with: leader, in: group) }
  }

  /// Cuts off a server with what it takes for a quorum, and has the others try to do without them.
  mutating func secede(_ id: ServerID, from group: ServerSet) throws(Violation) {
    guard let faction = random.element(of: quorums(of: id, among: group)) else { return }
    let rest = group.subtracting(faction)
    guard let leader = cluster.leader(in: rest) ?? random.element(of: Array(rest)) else { return }
    shunned = []
    if !leads(leader) {
      try elect(leader, by: group, attempts: 2)
      try replicate(from: leader, to: group)
    }
    shunned = faction
    for _ in 0..<2 where leads(leader) {
      let voters = configuration(of: leader).voters
      let changes =
        faction.intersection(voters).map(MembershipChange.remove) + rest.subtracting(voters).map(MembershipChange.add)
      try handle(.change(pick(changes + [.replace(with: rest)])), at: leader)
      for _ in 0..<2 { try replicate(from: leader, to: rest) }
    }
    shunned = []
  }

  /// If the leader can commit without a quorum that would elect another server, has it do so.
  mutating func exploitSplit() throws(Violation) {
    guard let leader = cluster.leader, case let own = configuration(of: leader), !isSplitting else { return }
    for id in cluster.servers where configuration(of: id).groups != own.groups {
      let factions = quorums(of: id, among: supporters(of: id).subtracting([leader]))
      guard let faction = factions.first(where: { own.isQuorum(cluster.servers.subtracting($0)) }) else { continue }
      isSplitting = true
      shunned = faction
      try commitThinly(at: leader)
      try exploitMissingEntry()
      shunned = []
      return
    }
  }

  /// The smallest sets of these servers that contain `id`, and are a quorum in the configuration that it uses.
  private func quorums(of id: ServerID, among servers: ServerSet) -> [ServerSet] {
    let others = servers.intersection(configuration(of: id).voters).subtracting([id]).prefix(6)
    let sets = others.reduce([ServerSet([id])]) { sets, other in sets + sets.map { $0.union([other]) } }
    let quorums = sets.filter { isQuorum($0, for: id) }
    let size = quorums.map { $0.count }.min()
    return quorums.filter { $0.count == size }
  }

  private mutating func randomChange(of group: ServerSet) -> MembershipChange {
    switch number(below: supports(.transfer(to: nil)) ? 5 : 4) {
    case 0: .add(pick(Array(group)))
    case 1: .remove(pick(Array(group)))
    case 2, 3: .replace(with: subset(of: group, probability: 0.55))
    default: .setLearners(subset(of: group, probability: 0.35))
    }
  }
}
