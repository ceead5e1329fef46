import Vocabulary

/// A subcommand of `RAFT`, which administrators send to a server's Redis port. It corresponds to braft's `CliService`.
package enum AdminCommand: Hashable, Sendable {
  /// Changes the membership. The reply is sent when the change has completed.
  case change(MembershipChange)
  /// Transfers leadership to the given voter or, if nil, to a voter that the leader chooses.
  case transfer(to: ServerID?)
  /// Takes a snapshot now.
  case snapshot
  /// Forces a new set of voters after a majority is permanently lost (`Reconfigurable.resetPeers`).
  case reset(to: ServerSet)
  /// Reports the server's status.
  case status
  /// Lists the server's settings.
  case settings
  /// Changes a setting.
  case set(String, to: Int)

  /// Whether the leader must execute the command. Other commands apply to the server that receives them.
  var isForLeader: Bool {
    switch self {
    case .change, .transfer: true
    case .snapshot, .reset, .status, .settings, .set: false
    }
  }

  /// Whether the command acts on a group, instead of on the whole process.
  var isForEachGroup: Bool { isForLeader || changesMembers || self == .snapshot }

  /// Whether the command changes the voters or the learners.
  var changesMembers: Bool {
    switch self {
    case .change, .reset: true
    case .transfer, .snapshot, .status, .settings, .set: false
    }
  }

  /// How long `Administrator` retries the command. A new server can need a long time to catch up.
  var timeout: Duration { if case .change = self { .seconds(60) } else { .seconds(10) } }

  /// The feature that a server needs to execute the command.
  var feature: ServerFeature {
    switch self {
    case .status, .settings, .set: .elections
    case .snapshot: .snapshots
    case .change(.setLearners), .transfer: .learners
    case .change, .reset: .membership
    }
  }

  /// The usage message, sent in reply to an invalid command.
  static let usage = """
    usage: RAFT STATUS, ADD id, REMOVE id, REPLACE id …, LEARNERS [id …], TRANSFER [id], SNAPSHOT, SETTINGS, \
    SET name value, or RESET id … (a last resort that can lose data)
    """

  /// Parses the arguments of `RAFT`. Returns nil if they are invalid.
  package init?(_ arguments: [String]) {
    if arguments.count == 3, arguments[0].uppercased() == "SET", let value = Int(arguments[2]) {
      self = .set(arguments[1].lowercased(), to: value)
      return
    }
    let numbers = arguments.dropFirst().map { Int($0).flatMap { ServerID(exactly: $0) } }
    let ids = numbers.compactMap(\.self)
    guard let name = arguments.first?.uppercased(), ids.count == numbers.count else { return nil }
    switch (name, ids.count) {
    case ("STATUS", 0): self = .status
    case ("SETTINGS", 0): self = .settings
    case ("SNAPSHOT", 0): self = .snapshot
    case ("ADD", 1): self = .change(.add(ids[0]))
    case ("REMOVE", 1): self = .change(.remove(ids[0]))
    case ("REPLACE", 1...): self = .change(.replace(with: ServerSet(ids)))
    case ("LEARNERS", _): self = .change(.setLearners(ServerSet(ids)))
    case ("TRANSFER", 0...1): self = .transfer(to: ids.first)
    case ("RESET", 1...): self = .reset(to: ServerSet(ids))
    default: return nil
    }
  }

  /// The command as arguments of `RAFT`.
  package var arguments: [String] {
    switch self {
    case .status: ["STATUS"]
    case .settings: ["SETTINGS"]
    case .set(let name, let value): ["SET", name, "\(value)"]
    case .snapshot: ["SNAPSHOT"]
    case .change(.add(let id)): ["ADD", "\(id.number)"]
    case .change(.remove(let id)): ["REMOVE", "\(id.number)"]
    case .change(.replace(let voters)): ["REPLACE"] + voters.map { "\($0.number)" }
    case .change(.setLearners(let learners)): ["LEARNERS"] + learners.map { "\($0.number)" }
    case .transfer(let target): ["TRANSFER"] + (target.map { ["\($0.number)"] } ?? [])
    case .reset(let voters): ["RESET"] + voters.map { "\($0.number)" }
    }
  }
}

/// The result of an admin command.
public struct AdminResult: Hashable, Sendable {
  /// Whether the command took effect. The raw value is the prefix of an error reply in the Redis protocol.
  public enum Kind: String, Sendable {
    /// The command succeeded.
    case done = "OK"
    /// The command was rejected and changed nothing. Repeating it is unlikely to help.
    case failed = "ERR"
    /// The command changed nothing and can be retried. The obstacle is temporary, such as an election.
    case tooEarly = "TRYAGAIN"
    /// The command may have taken effect, or may still take effect later.
    case unknown = "UNKNOWN"
  }

  /// Whether the command took effect.
  public let kind: Kind
  /// The command's output, or a human-readable error message.
  public let text: String

  package static func done(_ text: String = "OK") -> AdminResult { AdminResult(kind: .done, text: text) }
  package static func failed(_ text: String) -> AdminResult { AdminResult(kind: .failed, text: text) }
  package static func tooEarly(_ text: String) -> AdminResult { AdminResult(kind: .tooEarly, text: text) }
  package static func unknown(_ text: String) -> AdminResult { AdminResult(kind: .unknown, text: text) }
}
