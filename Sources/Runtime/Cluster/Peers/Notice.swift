import Vocabulary

/// A hint that its receiver can do without. A new notice is the only compatible way to extend the peer protocol.
///
/// It is sent as an admin command with a keyword of its own, and every release ignores the keywords that it does not
/// know. See `Notes/reference/peer-protocol.md`.
package enum Notice: Equatable {
  /// To a client: who the server is.
  case server(ServerIntroduction)
  /// To a client: who leads this term.
  case leader(ServerID, Term)
  /// To a peer: the checksum of the sender's state.
  case digest(StateDigest)
  /// To a peer: the sender has a long `ApplyBacklog`.
  case busy
  /// To a peer: what the sender refuses for lack of space, and how much memory its data takes.
  case space(Shortage, data: Int)
  /// In both directions of any connection: it works. A server says how many probes it may miss (see `Peer`).
  case alive(tolerance: Int)
  /// To a peer that has connected: the sender's minimum election timeout, on which that peer's leases depend.
  case electionTimeout(Duration)

  func frame(in group: GroupID = 0) -> PeerFrame {
    let arguments =
      switch self {
      case .server(let introduction): ["SERVER"] + introduction.arguments
      case .leader(let id, let term): ["LEADER", "\(id.number)", "\(term.number)"]
      case .digest(let digest): ["DIGEST", "\(digest.position)", "\(digest.checksum)"]
      case .busy: ["BUSY"]
      case .space(let shortage, let data): ["SPACE", "\(shortage.rawValue)", "\(data)"]
      case .alive(let tolerance): ["ALIVE", "\(tolerance)"]
      case .electionTimeout(let timeout): ["TIMEOUT", "\(timeout.nanoseconds)"]
      }
    return .adminCommand(arguments, in: group, from: 1)
  }

  /// Reads a notice about a group. Returns nil for an unknown or malformed one, and for any other frame.
  package init?(_ frame: PeerFrame, in group: GroupID = 0) {
    guard case .adminCommand(let arguments, group, _) = frame else { return nil }
    switch (arguments.first, arguments.count) {
    case ("SERVER", _):
      guard let introduction = ServerIntroduction(Array(arguments.dropFirst())) else { return nil }
      self = .server(introduction)
    case ("LEADER", 3):
      guard let id = Int(arguments[1]).flatMap(ServerID.init(exactly:)), let term = UInt64(arguments[2]) else {
        return nil
      }
      self = .leader(id, Term(term))
    case ("DIGEST", 3):
      guard let position = Int(arguments[1]), let checksum = UInt32(arguments[2]) else { return nil }
      self = .digest(StateDigest(position: position, checksum: checksum))
    case ("BUSY", 1): self = .busy
    case ("SPACE", 3):
      guard let shortage = Int(arguments[1]).flatMap(Shortage.init), let data = Int(arguments[2]) else { return nil }
      self = .space(shortage, data: data)
    case ("ALIVE", 2):
      guard let tolerance = Int(arguments[1]) else { return nil }
      self = .alive(tolerance: tolerance)
    case ("TIMEOUT", 2):
      guard let nanoseconds = Int64(arguments[1]) else { return nil }
      self = .electionTimeout(.nanoseconds(nanoseconds))
    default: return nil
    }
  }
}
