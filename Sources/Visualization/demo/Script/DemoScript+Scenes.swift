import Vocabulary

// A caption is shown while its scene runs. It must fit in three lines of 78 columns.

extension DemoScript {
  static let opening = [
    Scene("The servers start", "§5.2", for: .milliseconds(250), until: { $0.isSettled($0.members) }) { demo in
      try demo.start(demo.servers.initialMembers)
      return """
        There is no leader yet. Each server picks a random election timeout between 150 and 300 ms. The first server \
        to time out becomes a candidate in a new term and asks the others for their votes.
        """
    },
    Scene("The leader sends heartbeats", "§5.2", for: .milliseconds(200)) { demo in
      let leader = demo.cluster.leader?.description ?? "No server"
      return """
        \(leader) won a majority of the votes, so no other server can win this term. It sends heartbeats every 50 ms, \
        and each one restarts a follower's election timer. The first entry in its log is the cluster's configuration.
        """
    },
    Scene("Clients write and read", "§5.3, §8", for: .milliseconds(700)) { demo in
      demo.beginCalls()
      return """
        The leader appends each command to its log and replicates it. Once a majority stores the entry, it is \
        committed. Only then does the leader execute it and respond to the client. Reads go through the log too.
        """
    },
  ]

  static let crashScenes = [
    Scene(
      "The leader crashes", "§5.2, §5.4.1", for: .milliseconds(500), until: { $0.isSettled($0.cluster.running) }
    ) { demo in
      guard let leader = demo.cluster.leader else { return "There is no leader to crash." }
      try demo.crash(leader)
      return """
        \(leader), the leader, is down. Clients get no response and retry with other servers. When an election timer \
        expires, a new election starts. Only a candidate whose log contains every committed entry can win it.
        """
    },
    Scene(
      "The server restarts", "Figure 2, §5.3", for: .milliseconds(400), until: { $0.isSettled($0.members) }
    ) { demo in
      let down = demo.members.subtracting(demo.cluster.running)
      guard !down.isEmpty else { return "All servers are running, so there is nothing to restart." }
      try demo.start(down)
      return """
        \(down.formattedList) recovers its term, vote and log from disk, but does not know which entries are \
        committed. The new leader sends it the commit index and the entries that it missed.
        """
    },
  ]

  static let partitionScenes = [
    Scene("The network is partitioned", "§5.2, §5.3", for: .milliseconds(900), until: { $0.hasLeaderOfMajority }) {
      demo in
      guard let leader = demo.cluster.leader else { return "There is no leader, so the network is left intact." }
      let side = demo.members.subtracting([leader]).first(demo.servers.minoritySize - 1).union([leader])
      try demo.partition(side, with: [1, 2])
      return """
        The leader, \(leader), is in the minority \(side) and does not know it. It can append commands from C1 and C2, \
        but cannot commit them. The majority elects a leader in a higher term and continues to serve clients.
        """
    },
    Scene("The partition heals", "§5.1, §5.3", for: .milliseconds(500), until: { $0.isSettled($0.members) }) { demo in
      try demo.heal()
      return """
        The old leader sees the higher term and steps down. Its uncommitted entries are overwritten by the new \
        leader's. C1 and C2 retry, and a command that appears in the log twice is executed only once (§8).
        """
    },
  ]

  static let membershipScenes = [
    Scene("Logs are compacted", "§7", for: .milliseconds(200), until: { $0.isCompacted }) { _ in
      """
      After about forty new entries, a server takes a snapshot of the store and discards the entries that the \
      snapshot covers. These entries are committed, so each server can do this independently.
      """
    },
    Scene("The membership changes", "§6", for: .milliseconds(400), until: { $0.isReconfigured }) { demo in
      guard let leader = demo.cluster.leader else { return "There is no leader, so the membership cannot change." }
      let joining = demo.servers.newcomers
      let target = demo.target(without: leader)
      try demo.startBlank(joining)
      try demo.change(to: target, at: leader)
      return """
        The leader catches up \(joining.formattedList) with a snapshot and the entries after it. Decisions need two \
        majorities under C_old,new and one under C_new. \(leader) is not in C_new, so it steps down once C_new is \
        committed.
        """
    },
    Scene("The removed servers are shut down", "§6", for: .milliseconds(250), until: { $0.isSettled($0.members) }) {
      demo in
      let leaving = demo.cluster.running.subtracting(demo.members)
      guard !leaving.isEmpty else { return "No server was removed, so there is nothing to shut down." }
      try demo.shutDown(leaving)
      return """
        The configuration no longer includes \(leaving.formattedList). Removed servers cannot disrupt the cluster, \
        because servers that hear from a leader ignore candidates. They can be shut down at any time.
        """
    },
  ]

  static let lossyNetworkScenes = [
    Scene("The network becomes unreliable", "§5.5", for: .milliseconds(500)) { demo in
      demo.degradeLinks(percent: 15)
      return """
        Messages are lost, duplicated and delayed. Raft's messages are idempotent, so leaders and clients retry until \
        they get a reply. The cluster slows down but stays correct.
        """
    },
    Scene("The leader crashes on a lossy network", "§5.4", for: .milliseconds(500)) { demo in
      guard let leader = demo.cluster.leader else { return "There is no leader to crash." }
      try demo.crash(leader)
      return """
        \(leader) is down. On this network an election may take several terms, because votes can be lost or split \
        between candidates. Each server then picks a new random timeout, and the first to time out tries again.
        """
    },
  ]

  static let end = Scene("The cluster recovers", "§8", for: .milliseconds(300), until: { $0.isQuiescent }) { demo in
    try demo.heal()
    demo.endCalls()
    return """
      The clients stop making new calls. Their pending calls complete, and the logs of all servers converge. A checker \
      then verifies that the calls were linearizable.
      """
  }
}

// The conditions that end the scenes.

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

  /// The voters after the change: each new server replaces an old one, starting with the leader.
  fileprivate func target(without leader: ServerID) -> ServerSet {
    let others = members.subtracting([leader])
    return others.subtracting(others.first(servers.newcomers.count - 1)).union(servers.newcomers)
  }

  /// Whether the new servers are members and the leader is a member.
  fileprivate var isReconfigured: Bool { members.isSuperset(of: servers.newcomers) && isSettled(members) }

  /// Whether all calls have ended and all members have the same log.
  fileprivate var isQuiescent: Bool {
    cluster.calls.allSatisfy { $0.outcome != nil } && isSettled(members) && haveEqualLogs(members)
  }
}
