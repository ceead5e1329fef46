import LessonPlaygrounds
import TerminalPlayer
import Vocabulary

/// The scenes in which any lesson's servers are played. Lesson 1's have no log, and hardly a scene speaks of one.
extension Scene {
  /// The scenes that show what a lesson's servers can do.
  static func tour(of lesson: Int) throws -> [Scene] {
    let servers = try LessonServers(lesson: lesson)
    let verbs = servers.playground().verbs
    var scenes = [start]
    // Every ability needs a log.
    if !verbs.isEmpty { scenes.append(replication) }
    scenes += [crash, restart, isolation, servers.features.contains(.preVote) ? comebackWithPreVote : comeback]
    if verbs.contains("lead") { scenes.append(transfer) }
    return scenes + [servers.features.contains(.readIndex) ? partitionOfReaders : partition, healing]
  }

  /// The scene in which the user decides what happens. It ends when the user wants it to.
  static let free = Scene("Your turn", "you decide", for: .zero, isOpen: true) { _ in
    """
    A digit crashes or restarts that server, c partitions or heals the network, w pauses the leader, and p submits \
    a command. What happens to the leader, the terms and the logs?
    """
  }

  private static let start = Scene(
    "The servers start", "§5.2", for: .milliseconds(500), until: { $0.cluster.agree($0.members) }
  ) { stage in
    try stage.start(stage.cast.founders)
    return """
      Each server waits for 150 to 300 ms, a time that it draws at random. The first one whose timer runs out is a \
      candidate in a new term. With the votes of a majority it leads, and sends heartbeats.
      """
  }

  private static let replication = Scene(
    "The leader takes commands", "§5.3", for: .milliseconds(200), until: { $0.areEqual($0.members) }
  ) { stage in
    if stage.cluster.clients.isEmpty { for _ in 1...3 { try stage.press(.propose) } } else { stage.beginCalls() }
    return """
      The leader appends each command to its log, and sends it to the others. When a majority holds an entry, it is \
      committed. The next message tells the followers.
      """
  }

  private static let crash = Scene(
    "The leader crashes", "§5.2", for: .milliseconds(400), until: { $0.cluster.agree($0.cluster.running) }
  ) { stage in
    guard let leader = stage.cluster.leader else { return "There is no leader, so no leader crashes." }
    try stage.crash(leader)
    return """
      No heartbeat restarts the election timers any more. The first that runs out makes its server a candidate, in \
      the next term.
      """
  }

  private static let restart = Scene(
    "The server restarts", "Figure 2", for: .milliseconds(300), until: { $0.cluster.agree($0.members) }
  ) { stage in
    let down = stage.members.subtracting(stage.cluster.running)
    guard !down.isEmpty else { return "No server is down, so none restarts." }
    try stage.start(down)
    return "\(down.words) still knows its term and its vote. The new leader's heartbeat makes it a follower."
  }

  private static let isolation = Scene("A follower is cut off", "§5.2", for: .milliseconds(900)) { stage in
    guard let leader = stage.cluster.leader, let follower = stage.members.subtracting([leader]).min() else {
      return "There is no leader, and so no follower."
    }
    try stage.cut([follower], with: [])
    return """
      \(follower) receives no heartbeats, and cannot know why. It would be elected if it could reach a majority. The \
      others do not miss it.
      """
  }

  private static let comeback = Scene(
    "It comes back", "§5.1", for: .milliseconds(500), until: { $0.cluster.agree($0.members) }
  ) { stage in
    try stage.heal()
    return """
      Each of its elections was a new term. The leader receives the newest one, and steps down although nothing was \
      wrong with it: there has to be an election. PreVote prevents this (lesson 7).
      """
  }

  private static let comebackWithPreVote = Scene(
    "It comes back", "thesis §9.6", for: .milliseconds(500), until: { $0.cluster.agree($0.members) }
  ) { stage in
    try stage.heal()
    return """
      It asked before each election whether it could win, and no server answered. So its term is still that of the \
      others, the leader stays, and there is no election. Without PreVote there is one (`lab demo 5`).
      """
  }

  private static let transfer = Scene(
    "The leadership is transferred", "thesis §3.10", for: .milliseconds(300), until: { $0.cluster.agree($0.members) }
  ) { stage in
    guard let leader = stage.cluster.leader, let target = stage.members.subtracting([leader]).max() else {
      return "There is no leader, so there is nothing to transfer."
    }
    try stage.transfer(from: leader, to: target)
    return """
      \(leader) brings \(target)'s log up to its own, and tells it to start an election at once. The cluster is \
      without a leader for one round trip, not for an election timeout.
      """
  }

  private static let partition = Scene(
    "The leader is cut off", "§5.2", for: .milliseconds(600), until: { $0.cluster.agree($0.majoritySide) }
  ) { stage in
    try stage.press(.cut)
    try stage.press(.propose)
    return """
      The leader of the smaller side can commit nothing. The larger side elects another one, in a newer term. Two \
      servers may lead at a time, but never in the same term.
      """
  }

  private static let partitionOfReaders = Scene(
    "The leader is cut off, with two readers", "thesis §6.4", for: .milliseconds(600),
    until: { $0.cluster.agree($0.majoritySide) }
  ) { stage in
    try stage.press(.cut)
    return """
      C1 and C2 reach only the old leader's side, whose store is out of date as soon as the others write. No quorum \
      confirms that it still leads, so it does not answer their reads.
      """
  }

  private static let healing = Scene(
    "The network heals", "§5.1", for: .milliseconds(400),
    until: { $0.cluster.agree($0.members) && $0.areEqual($0.members) && $0.hasNoOpenCalls }
  ) { stage in
    try stage.heal()
    stage.endCalls()
    return "All receive the newest term, and follow its leader. What the others could not commit is overwritten."
  }
}

extension DemoCluster {
  fileprivate var hasNoOpenCalls: Bool { cluster.calls.allSatisfy { $0.outcome != nil } }

  /// The members that the leader of the newest term can reach.
  fileprivate var majoritySide: ServerSet {
    guard let leader = cluster.leader else { return members }
    let network = cluster.world.network
    return ServerSet(members.filter { $0 == leader || !network[leader, $0].isCut })
  }
}
