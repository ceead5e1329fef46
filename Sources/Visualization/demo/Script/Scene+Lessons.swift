import LessonPlaygrounds
import TerminalPlayer
import Vocabulary

/// The scenes of `lab demo N`. They work with any lesson's servers, including lesson 1's, which have no log.
extension Scene {
  /// Returns the scenes that demonstrate a lesson's features.
  static func tour(of lesson: Int) throws -> [Scene] {
    let servers = try LessonServers(lesson: lesson)
    let verbs = servers.playground().verbs
    var scenes = [start]
    // Only servers with a log accept lesson-specific commands.
    if !verbs.isEmpty { scenes.append(replication) }
    scenes += [crash, restart, isolation, servers.features.contains(.preVote) ? rejoinWithPreVote : rejoin]
    if verbs.contains("lead") { scenes.append(transfer) }
    return scenes + [servers.features.contains(.readIndex) ? partitionOfReaders : partition, healing]
  }

  /// The scene in which the user controls the cluster. It lasts until the user skips it.
  static let interactive = Scene("Your turn", "interactive", for: .zero, isInteractive: true) { _ in
    """
    Press a digit to crash or restart that server, c to partition or heal the network, w to pause the leader, or p to \
    submit a command. Watch what happens to the leader, the terms and the logs.
    """
  }

  private static let start = Scene(
    "The servers start", "§5.2", for: .milliseconds(500), until: { $0.cluster.agree($0.members) }
  ) { demo in
    try demo.start(demo.servers.initialMembers)
    return """
      Each server picks a random election timeout between 150 and 300 ms. The first to time out becomes a candidate in \
      a new term. If a majority votes for it, it becomes the leader and starts sending heartbeats.
      """
  }

  private static let replication = Scene(
    "The leader replicates commands", "§5.3", for: .milliseconds(200), until: { $0.haveEqualLogs($0.members) }
  ) { demo in
    if demo.cluster.clients.isEmpty { for _ in 1...3 { try demo.press(.propose) } } else { demo.beginCalls() }
    return """
      The leader appends each command to its log and sends it to the followers. An entry is committed once a majority \
      stores it. The followers learn the new commit index from the leader's next message.
      """
  }

  private static let crash = Scene(
    "The leader crashes", "§5.2", for: .milliseconds(400), until: { $0.cluster.agree($0.cluster.running) }
  ) { demo in
    guard let leader = demo.cluster.leader else { return "There is no leader to crash." }
    try demo.crash(leader)
    return """
      Without heartbeats, nothing restarts the followers' election timers. The first follower whose timer expires \
      becomes a candidate in the next term.
      """
  }

  private static let restart = Scene(
    "The server restarts", "Figure 2", for: .milliseconds(300), until: { $0.cluster.agree($0.members) }
  ) { demo in
    let down = demo.members.subtracting(demo.cluster.running)
    guard !down.isEmpty else { return "All servers are running, so there is nothing to restart." }
    try demo.start(down)
    return
      "\(down.formattedList) recovers its term and vote, and follows the new leader when the first heartbeat arrives."
  }

  private static let isolation = Scene("A follower is isolated", "§5.2", for: .milliseconds(900)) { demo in
    guard let leader = demo.cluster.leader, let follower = demo.members.subtracting([leader]).min() else {
      return "There is no leader, so there is no follower to isolate."
    }
    try demo.partition([follower], with: [])
    return """
      \(follower) receives no heartbeats and cannot tell whether the leader has crashed. It tries to get elected, but \
      cannot reach a majority. The other servers continue without it.
      """
  }

  private static let rejoin = Scene(
    "The follower rejoins", "§5.1", for: .milliseconds(500), until: { $0.cluster.agree($0.members) }
  ) { demo in
    try demo.heal()
    return """
      Every failed election increased the follower's term. The leader sees the higher term and steps down even though \
      it is healthy, which forces a new election. PreVote prevents this (lesson 7).
      """
  }

  private static let rejoinWithPreVote = Scene(
    "The follower rejoins", "thesis §9.6", for: .milliseconds(500), until: { $0.cluster.agree($0.members) }
  ) { demo in
    try demo.heal()
    return """
      The follower's PreVote requests went unanswered, so it never started an election or increased its term. The \
      leader stays in place. Without PreVote, the follower would force an election (see `lab demo 5`).
      """
  }

  private static let transfer = Scene(
    "Leadership is transferred", "thesis §3.10", for: .milliseconds(300), until: { $0.cluster.agree($0.members) }
  ) { demo in
    guard let leader = demo.cluster.leader, let target = demo.members.subtracting([leader]).max() else {
      return "There is no leader, so there is nothing to transfer."
    }
    try demo.transfer(from: leader, to: target)
    return """
      \(leader) brings \(target)'s log up to date and tells it to start an election immediately. The cluster has no \
      leader for only one round trip instead of a full election timeout.
      """
  }

  private static let partition = Scene(
    "The leader is partitioned", "§5.2", for: .milliseconds(600), until: { $0.cluster.agree($0.majoritySide) }
  ) { demo in
    try demo.press(.partition)
    try demo.press(.propose)
    return """
      The leader is in the minority and cannot commit anything. The majority elects a new leader in a higher term. \
      There can be two leaders at the same time, but never in the same term.
      """
  }

  private static let partitionOfReaders = Scene(
    "The leader and two readers are partitioned", "thesis §6.4", for: .milliseconds(600),
    until: { $0.cluster.agree($0.majoritySide) }
  ) { demo in
    try demo.press(.partition)
    return """
      C1 and C2 can reach only the old leader's side, whose store becomes stale as soon as the majority commits a \
      write. The old leader cannot confirm its leadership with a quorum, so it does not serve their reads.
      """
  }

  private static let healing = Scene(
    "The network heals", "§5.1", for: .milliseconds(400),
    until: { $0.cluster.agree($0.members) && $0.haveEqualLogs($0.members) && $0.hasNoPendingCalls }
  ) { demo in
    try demo.heal()
    demo.endCalls()
    return "All servers learn the highest term and follow its leader. Conflicting uncommitted entries are overwritten."
  }
}

extension DemoCluster {
  fileprivate var hasNoPendingCalls: Bool { cluster.calls.allSatisfy { $0.outcome != nil } }

  /// The members that the leader with the highest term can reach.
  fileprivate var majoritySide: ServerSet {
    guard let leader = cluster.leader else { return members }
    let network = cluster.world.network
    return ServerSet(members.filter { $0 == leader || !network[leader, $0].isCut })
  }
}
