import Checkers
import Simulator
import Vocabulary

/// What the servers of a lesson can be asked for besides: to replicate a command, to change the cluster.
public struct Ability<Server: RaftServer>: Sendable {
  /// Asks a server for it. The value is a word or two of the person who plays.
  public typealias Request = @Sendable (inout CheckedCluster<Server>, ServerID, String) throws(Violation) -> Void

  /// The first word of the order.
  let verb: String
  /// Makes the request, and returns the server's answer in words if there is one.
  let request: @Sendable (inout CheckedCluster<Server>, ServerID, String) throws(Violation) -> String?

  /// An ability that is used by orders like `verb S2 value`.
  public init(_ verb: String, request: @escaping Request) {
    self.init(answering: verb) { cluster, id, value throws(Violation) in
      try request(&cluster, id, value)
      return nil
    }
  }

  private init(
    answering verb: String,
    request: @escaping @Sendable (inout CheckedCluster<Server>, ServerID, String) throws(Violation) -> String?
  ) {
    self.verb = verb
    self.request = request
  }
}

extension Ability where Server: ReplicatedLog {
  /// Proposes a command.
  public static var propose: Ability {
    Ability(answering: "propose") { cluster, id, value throws(Violation) in
      try cluster.propose(Array(value.utf8), to: id)?.description
    }
  }
}

extension Ability where Server: CompactedLog {
  /// Has the state machine of a server return a snapshot, so that the log can be compacted.
  public static var compact: Ability {
    Ability("compact") { cluster, id, _ throws(Violation) in _ = try cluster.compact(id) }
  }
}

extension Ability where Server: Reconfigurable {
  /// Asks the leader to remove a server from the cluster.
  public static var remove: Ability {
    Ability("remove") { cluster, id, _ throws(Violation) in
      if let leader = cluster.leader { _ = try cluster.change(.remove(id), at: leader) }
    }
  }

  /// Asks the leader to add a server to the cluster.
  public static var add: Ability {
    Ability("add") { cluster, id, _ throws(Violation) in
      if let leader = cluster.leader { _ = try cluster.change(.add(id), at: leader) }
    }
  }
}

extension Ability where Server: LeadershipTransferring {
  /// Asks the leader to transfer its leadership to a server.
  public static var lead: Ability {
    Ability(answering: "lead") { cluster, id, _ throws(Violation) in
      guard let leader = cluster.leader else { return nil }
      return try cluster.transferLeadership(to: id, at: leader)?.description
    }
  }
}

extension Ability where Server: Service {
  /// Has a client call the service for a command, which is made with the value.
  public static func call(_ verb: String, _ command: @escaping @Sendable (String) -> [UInt8]) -> Ability {
    Ability(verb) { cluster, _, value in cluster.simulation.call(command(value), by: 1) }
  }
}
