import Vocabulary

/// A hint from a server about when to resend a request. A client that misses it falls back on its retry timer.
///
/// It has the form of an admin command, which servers and clients of earlier releases ignore.
package enum ClientNotice: Equatable {
  /// The server has learned who leads this term.
  case leader(ServerID, Term)
  /// The leader has the client's request, and is delaying it while a follower catches up.
  case held

  /// How long a client waits after `held`. The leader repeats the notice sooner.
  static let holdTime = Duration.seconds(1)

  func frame(in group: GroupID, for client: ClientID = 1) -> PeerFrame {
    switch self {
    case .leader(let id, let term): .order(["LEADER", "\(id.number)", "\(term.number)"], in: group, from: client)
    case .held: .order(["HELD"], in: group, from: client)
    }
  }

  /// Reads a notice about a group, or returns nil for any other frame.
  package init?(_ frame: PeerFrame, in group: GroupID) {
    guard case .order(let words, group, _) = frame else { return nil }
    if words == ["HELD"] {
      self = .held
    } else if words.count == 3, words[0] == "LEADER", let id = Int(words[1]).flatMap({ ServerID(exactly: $0) }),
      let term = UInt64(words[2])
    {
      self = .leader(id, Term(term))
    } else {
      return nil
    }
  }
}
