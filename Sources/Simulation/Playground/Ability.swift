import Checkers
import Simulator
import Vocabulary

/// A playground command that only some lessons support, such as proposing a command or changing the membership.
public struct Ability<Server: RaftServer>: Sendable {
  /// Executes the command on a server. The string is the argument that the user typed.
  public typealias Request = @Sendable (inout CheckedCluster<Server>, ServerID, String) throws(Violation) -> Void

  /// The command's name.
  let verb: String
  let action: Action
  /// The sentence that describes the command, if it has one.
  private(set) var sentence: String?
  private(set) var buttons: [Presentation.Action] = []

  enum Action: Sendable {
    /// Executes the command on a server, and returns the server's reply as text, if there is one.
    case request(@Sendable (inout CheckedCluster<Server>, ServerID, String) throws(Violation) -> String?)
    /// Builds a client's command from the user's arguments. Returns nil if they are invalid.
    case call(@Sendable ([String]) -> [UInt8]?)
  }

  /// Creates an ability for commands of the form `verb S2 value`.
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
    action = .request(request)
  }

  /// Creates an ability for commands of the form `verb C2 value …`, which start a call on that client. `command` builds
  /// the call's command from the values, or returns nil if they are invalid.
  public init(_ verb: String, calling command: @escaping @Sendable ([String]) -> [UInt8]?) {
    self.verb = verb
    action = .call(command)
  }

  /// Returns the ability with the buttons that the viewer offers for it.
  ///
  /// - Parameter sentence: describes the command. `{target}` stands for its server or client, and `{value}` for its
  ///   arguments.
  public func presented(as sentence: String, _ buttons: [Presentation.Action]) -> Ability {
    var ability = self
    (ability.sentence, ability.buttons) = (sentence, buttons)
    return ability
  }

  /// Returns the ability with one button, which executes it on the selected server.
  package func presented(as sentence: String, button label: String, isExpert: Bool = false) -> Ability {
    presented(as: sentence, [Presentation.Action(label, "\(verb) {server} {value}", isExpert: isExpert)])
  }

  /// Whether the command is addressed to a server.
  var isForServer: Bool { if case .request = action { true } else { false } }
}

extension Ability where Server: ReplicatedLog {
  /// Proposes a command.
  public static var propose: Ability {
    Ability(answering: "propose") { cluster, id, value throws(Violation) in
      try cluster.propose(Array(value.utf8), to: id)?.description
    }
    .presented(as: "the command “{value}” is proposed to {target}", button: "Send a command")
  }
}

extension Ability where Server: CompactedLog {
  /// Takes a snapshot of a server's state machine and compacts its log.
  public static var compact: Ability {
    Ability("compact") { cluster, id, _ throws(Violation) in _ = try cluster.compact(id) }
      .presented(as: "{target} takes a snapshot", button: "Take a snapshot", isExpert: true)
  }
}

extension Ability where Server: Reconfigurable {
  /// Asks the leader to remove a server from the cluster.
  public static var remove: Ability {
    Ability("remove") { cluster, id, _ throws(Violation) in
      if let leader = cluster.leader(in: [id]) { _ = try cluster.change(.remove(id), at: leader) }
    }
    .presented(as: "the leader is asked to remove {target}", button: "Remove", isExpert: true)
  }

  /// Asks the leader to add a server to the cluster.
  public static var add: Ability {
    Ability("add") { cluster, id, _ throws(Violation) in
      if let leader = cluster.leader(in: [id]) { _ = try cluster.change(.add(id), at: leader) }
    }
    .presented(as: "the leader is asked to add {target}", button: "Add to cluster", isExpert: true)
  }
}

extension Ability where Server: LeadershipTransferring {
  /// Asks the leader to transfer its leadership to a server.
  public static var lead: Ability {
    Ability(answering: "lead") { cluster, id, _ throws(Violation) in
      guard let leader = cluster.leader(in: [id]) else { return nil }
      return try cluster.transferLeadership(to: id, at: leader)?.description
    }
    .presented(as: "the leader is asked to transfer leadership to {target}", button: "Make leader", isExpert: true)
  }
}

extension Ability where Server: Service {
  /// Makes client C1 call the service. `command` builds the service command from the user's argument.
  public static func call(_ verb: String, _ command: @escaping @Sendable (String) -> [UInt8]) -> Ability {
    Ability(verb) { cluster, _, value in cluster.simulation.call(command(value), by: 1) }
  }

  /// The commands `get` and `put` of a key-value store, which client C1 executes.
  package static func store(get: [UInt8], put: @escaping @Sendable (String) -> [UInt8]) -> [Ability] {
    [
      call("get") { _ in get }.presented(as: "the client reads", button: "Client reads"),
      call("put", put).presented(as: "the client writes “{value}”", button: "Client writes"),
    ]
  }
}
