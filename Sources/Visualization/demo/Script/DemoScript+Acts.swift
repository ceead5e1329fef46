import Vocabulary

// A scene's caption is read while it plays. It has three lines, the first of which says what is done.

extension DemoScript {
  static let opening = [
    Scene("The servers start", "§5.2", for: .milliseconds(250), until: { $0.isSettled($0.members) }) { stage in
      try stage.start(stage.cast.founders)
      return """
        There is no leader yet. Each server waits for 150 to 300 ms, a time that it draws at random. The first one \
        whose timer runs out is a candidate in a new term, and requests the votes of the others.
        """
    },
    Scene("A leader sends heartbeats", "§5.2", for: .milliseconds(200)) { stage in
      let leader = stage.cluster.leader?.description ?? "No server"
      return """
        \(leader) has the votes of a majority, so no other server can have one. Every 50 ms it sends a heartbeat, \
        and each heartbeat that arrives restarts an election timer. Its first entry is the configuration.
        """
    },
    Scene("Clients write and read", "§5.3, §8", for: .milliseconds(700)) { stage in
      stage.beginCalls()
      return """
        The leader appends each command to its log and sends it to all. An entry that a majority holds is committed; \
        only then is it executed, and the client gets a response. Reads go through the log too.
        """
    },
  ]

  static let crashActs = [
    Scene(
      "The leader crashes", "§5.2, §5.4.1", for: .milliseconds(500), until: { $0.isSettled($0.cluster.running) }
    ) { stage in
      guard let leader = stage.cluster.leader else { return "There is no leader, so no leader crashes." }
      try stage.crash(leader)
      return """
        \(leader), the leader, is down. Its clients get no response, and try other servers. An election timer runs \
        out: only a candidate whose log holds all committed entries can win a majority.
        """
    },
    Scene(
      "The server restarts", "Figure 2, §5.3", for: .milliseconds(400), until: { $0.isSettled($0.members) }
    ) { stage in
      let down = stage.members.subtracting(stage.cluster.running)
      guard !down.isEmpty else { return "No server is down, so none restarts." }
      try stage.start(down)
      return """
        \(down.words) finds its term, its vote and its log on the disk. It does not know what is committed. The new \
        leader sends it the commit index, and the entries that it lacks.
        """
    },
  ]

  static let partitionActs = [
    Scene("The network is partitioned", "§5.2, §5.3", for: .milliseconds(900), until: { $0.hasLeaderOfMajority }) {
      stage in
      guard let leader = stage.cluster.leader else { return "There is no leader, and the network stays whole." }
      let side = stage.members.subtracting([leader]).first(stage.cast.minority - 1).union([leader])
      try stage.cut(side, with: [1, 2])
      return """
        \(leader) leads the smaller side, \(side), and does not know it. It can append the commands of C1 and C2 to \
        its log, but not commit them. The other side, a majority, elects a leader in a newer term and goes on.
        """
    },
    Scene("The partition heals", "§5.1, §5.3", for: .milliseconds(500), until: { $0.isSettled($0.members) }) { stage in
      try stage.heal()
      return """
        The old leader receives the newer term, and follows. The new leader's entries overwrite those that it could \
        not commit. C1 and C2 retry; a command that is in the log twice is executed once (§8).
        """
    },
  ]

  static let changeActs = [
    Scene("Logs are compacted", "§7", for: .milliseconds(200), until: { $0.isCompacted }) { _ in
      """
      When its log has grown by some forty entries, a server takes a snapshot of the store and discards the entries \
      that the snapshot replaces. Each server does so on its own: these entries are committed.
      """
    },
    Scene("The membership changes", "§6", for: .milliseconds(400), until: { $0.isChanged }) { stage in
      guard let leader = stage.cluster.leader else { return "There is no leader, so the membership cannot change." }
      let joining = stage.cast.newcomers
      let target = stage.target(without: leader)
      try stage.startBlank(joining)
      try stage.change(to: target, at: leader)
      return """
        \(joining.words) first catch up with the log: a snapshot, then the rest. Under C_old,new decisions take two \
        majorities, under C_new one. \(leader) is not in C_new: it steps down when C_new is committed.
        """
    },
    Scene("The removed servers are shut down", "§6", for: .milliseconds(250), until: { $0.isSettled($0.members) }) {
      stage in
      let leaving = stage.cluster.running.subtracting(stage.members)
      guard !leaving.isEmpty else { return "No server was removed, so none is shut down." }
      try stage.switchOff(leaving)
      return """
        \(leaving.words) cannot vote any more, nor disrupt the cluster: a server that receives heartbeats ignores \
        candidates. So removed servers can be shut down at any time.
        """
    },
  ]

  static let stormActs = [
    Scene("The network becomes unreliable", "§5.5", for: .milliseconds(500)) { stage in
      stage.spoilLinks(percent: 15)
      return """
        Messages are lost, duplicated and delayed. All of Raft's messages can be repeated without harm: leaders and \
        clients repeat theirs until there is a reply. The cluster is slow, but stays correct.
        """
    },
    Scene("And the leader crashes", "§5.4", for: .milliseconds(500)) { stage in
      guard let leader = stage.cluster.leader else { return "There is no leader now, so no leader crashes." }
      try stage.crash(leader)
      return """
        \(leader) is down. Over such links an election may take several terms: votes are lost, or split among \
        candidates. Then all servers draw new random timeouts, and the next candidate tries again.
        """
    },
  ]

  static let end = Scene("Everything heals", "§8", for: .milliseconds(300), until: { $0.isAtRest }) { stage in
    try stage.heal()
    stage.endCalls()
    return """
      The users make no more calls. The open calls complete, and the logs of all servers become equal. Then a \
      checker decides whether all calls were linearizable.
      """
  }
}

// What scenes wait for.

extension DemoCluster {
  /// Whether a majority of the members follows a leader that has committed an entry.
  fileprivate var hasLeaderOfMajority: Bool {
    guard let leader = cluster.leader, let term = cluster.status(leader)?.term else { return false }
    let followers = members.filter { cluster.status($0)?.term == term }
    return 2 * followers.count > members.count && isSettled(ServerSet(followers))
  }

  fileprivate var isCompacted: Bool {
    members.allSatisfy { (cluster.status($0)?.base ?? .origin) > .origin }
  }

  /// The voters of the change: the newcomers replace this server, and others if there are several newcomers.
  fileprivate func target(without leader: ServerID) -> ServerSet {
    let others = members.subtracting([leader])
    return others.subtracting(others.first(cast.newcomers.count - 1)).union(cast.newcomers)
  }

  /// Whether the newcomers are members, and a member leads.
  fileprivate var isChanged: Bool { members.isSuperset(of: cast.newcomers) && isSettled(members) }

  /// Whether all calls have ended, and the logs of all members are equal.
  fileprivate var isAtRest: Bool {
    cluster.calls.allSatisfy { $0.outcome != nil } && isSettled(members) && areEqual(members)
  }
}
