import Checkers
import Simulator
import Vocabulary

// The commands for the features that the lessons add to Raft.

extension Ability where Server: ReplicatedLog {
  /// Proposes a command.
  public static var propose: Ability {
    Ability(answering: "propose") { cluster, id, value throws(Violation) in
      try cluster.propose(Array(value.utf8), to: id)?.description
    }
    .presented(as: "the command “{value}” is proposed to {target}", button: "Send a command")
  }

  /// Makes a server crash between its next write and the sync.
  package static var tear: Ability {
    Ability("tear") { cluster, id, _ in cluster.simulation.world.crashBeforeSync(id) }
      .requiring { cluster, id in cluster.running.contains(id) }
      .presented(as: "{target} is set to crash before its next sync", button: "Crash at next write")
  }
}

extension Ability where Server: CompactedLog {
  /// Takes a snapshot of a server's state machine and compacts its log.
  public static var compact: Ability {
    Ability("compact") { cluster, id, _ throws(Violation) in _ = try cluster.compact(id) }
      .presented(as: "{target} takes a snapshot", button: "Take a snapshot")
  }
}

extension Ability where Server: Reconfigurable {
  /// Asks the leader to remove a server from the cluster.
  public static var remove: Ability {
    change("remove") { id, _, _ in .remove(id) }
      .presented(as: "the leader is asked to remove {target}", button: "Remove", for: .voter)
  }

  /// Asks the leader to add a server to the cluster.
  public static var add: Ability {
    change("add") { id, _, _ in .add(id) }
      .presented(as: "the leader is asked to add {target}", button: "Add as voter", for: .nonvoter)
  }

  /// Asks the leader to replace a voter with the first running server that is not a voter.
  package static var replace: Ability {
    change("replace") { id, configuration, running in
      guard configuration.voters.contains(id) else { return nil }
      let spare = running.first { !configuration.voters.contains($0) }
      return spare.map { .replace(with: configuration.voters.subtracting([id]).union([$0])) }
    }
    .presented(as: "the leader is asked to replace {target} with a running spare", button: "Replace", for: .replaceable)
  }

  /// Asks the leader to add a server as a learner.
  package static var learner: Ability {
    change("learner") { id, configuration, _ in .setLearners(configuration.learners.union([id])) }
      .presented(as: "the leader is asked to make {target} a learner", button: "Add as learner", for: .nonvoter)
  }

  /// `set voters 3` makes S1 to S3 the initial voters. The other servers are spares, which have no configuration.
  package static var voters: Ability {
    Ability(setting: "voters") { cluster, value in
      guard let count = Int(value), (1...cluster.servers.count).contains(count) else { return nil }
      var cluster = cluster
      cluster.setUp(Configuration(voters: ServerSet(first: count)), settings: cluster.simulation.settings)
      return cluster
    }
  }

  /// The command that keeps up to two of `count` servers as spares, and at least three as voters.
  package static func spares(among count: Int) -> String { "set voters \(max(count - 2, min(count, 3)))" }

  /// Creates a command that asks the leader for a membership change. It needs a leader, and a change from `make`.
  private static func change(
    _ verb: String, _ make: @escaping @Sendable (ServerID, Configuration, _ running: ServerSet) -> MembershipChange?
  ) -> Ability {
    let request: @Sendable (CheckedCluster<Server>, ServerID) -> (MembershipChange, ServerID)? = { cluster, id in
      guard let leader = cluster.leader(in: [id]), let server = cluster.simulation.server(leader) else { return nil }
      return make(id, server.configuration, cluster.running).map { ($0, leader) }
    }
    return Ability(verb) { cluster, id, _ throws(Violation) in
      if let (change, leader) = request(cluster, id) { _ = try cluster.change(change, at: leader) }
    }
    .requiring { request($0, $1) != nil }
  }
}

extension Ability where Server: LeadershipTransferring {
  /// Asks the leader to transfer its leadership to a server.
  public static var lead: Ability {
    Ability(answering: "lead") { cluster, id, _ throws(Violation) in
      guard let leader = cluster.leader(in: [id]) else { return nil }
      return try cluster.transferLeadership(to: id, at: leader)?.description
    }
    .requiring { cluster, id in cluster.leader(in: [id]) != nil }
    .presented(as: "the leader is asked to transfer leadership to {target}", button: "Make leader", for: .voter)
  }
}

extension Ability where Server: Service {
  /// Makes client C1 call the service. `command` builds the service command from the user's argument.
  public static func call(_ verb: String, _ command: @escaping @Sendable (String) -> [UInt8]) -> Ability {
    Ability(verb) { cluster, _, value in cluster.simulation.call(command(value), by: 1) }
  }
}
