import Vocabulary

/// What an administrator asks of a server or of its cluster, in the words of Redis' command `RAFT` (braft,
/// `CliService`).
enum AdminCommand: Hashable, Sendable {
  /// Change the membership. The reply says when that is done.
  case change(MembershipChange)
  /// Hand the leadership to this voter, or to the one that is most likely to take it over.
  case transfer(to: ServerID?)
  /// Take a snapshot now.
  case snapshot
  /// Declare these servers to be the cluster, because a majority is lost for good (`Reconfigurable.resetPeers`).
  case reset(to: ServerSet)
  /// Say how the server is.
  case status
  /// Say which settings it has.
  case settings
  /// Change one of them.
  case set(String, to: Int)

  /// Whether it is for the leader. Any other one is for the server that receives it.
  var isForLeader: Bool {
    switch self {
    case .change, .transfer: true
    case .snapshot, .reset, .status, .settings, .set: false
    }
  }

  /// The lesson from which on servers know what the order asks for.
  var lesson: Int {
    switch self {
    case .status, .settings, .set: 1
    case .snapshot: 4
    case .change(.setLearners), .transfer: 7
    case .change, .reset: 5
    }
  }

  /// The words of all orders, for the reply to one that is not understood.
  static let usage = """
    RAFT takes STATUS, ADD id, REMOVE id, REPLACE id …, LEARNERS [id …], TRANSFER [id], SNAPSHOT, SETTINGS, \
    SET name value, or RESET id … (the last resort: it can lose data)
    """

  /// Reads the words after `RAFT`. Nil, if they make no sense.
  init?(_ words: [String]) {
    if words.count == 3, words[0].uppercased() == "SET", let value = Int(words[2]) {
      self = .set(words[1].lowercased(), to: value)
      return
    }
    let numbers = words.dropFirst().map { Int($0).flatMap { ServerID(exactly: $0) } }
    let ids = numbers.compactMap(\.self)
    guard let name = words.first?.uppercased(), ids.count == numbers.count else { return nil }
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

  /// The words after `RAFT`.
  var words: [String] {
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

/// The outcome of an order.
public struct AdminResult: Hashable, Sendable {
  /// What has become of the order, as the first word of the reply in the Redis protocol.
  public enum Kind: String, Sendable {
    /// It is carried out.
    case done = "OK"
    /// It was refused or given up, and nothing has changed.
    case failed = "ERR"
    /// Nothing has changed, and the same order can succeed in a moment: there is no leader yet.
    case tooEarly = "TRYAGAIN"
    /// It may have been carried out, or may be later.
    case unknown = "UNKNOWN"
  }

  /// What has become of the order.
  public let kind: Kind
  /// The reply to it, or why there is none, for people.
  public let text: String

  package static func done(_ text: String = "OK") -> AdminResult { AdminResult(kind: .done, text: text) }
  package static func failed(_ text: String) -> AdminResult { AdminResult(kind: .failed, text: text) }
  static func tooEarly(_ text: String) -> AdminResult { AdminResult(kind: .tooEarly, text: text) }
  static func unknown(_ text: String) -> AdminResult { AdminResult(kind: .unknown, text: text) }
}

/// The former name of `AdminResult`.
@available(*, deprecated, renamed: "AdminResult")
public typealias OrderOutcome = AdminResult
