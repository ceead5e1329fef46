import Vocabulary

/// A message that a test wrote in the name of a server. The servers under test may never send one like it, but they
/// must work with every correct peer.
package struct ScriptedMessage: Sendable {
  let message: Message
  let sender: ServerID

  /// Tells the student who wrote the message, and which correct peer would send it.
  package var explanation: String { "The test wrote \(sender)'s \(message.kind). \(peer)" }

  private var peer: String {
    switch message {
    case .appendEntries(let request)
    where request.previous.index.distance(to: request.commitIndex) > request.entries.count:
      "A leader that sends its log in batches, as etcd does, sends requests that end before its commit index."
    case .appendEntries: "A leader that sends its log in batches would send it, and it may arrive late or twice."
    case .installSnapshot:
      "A leader that sends chunks (Figure 13) and has missed some replies would send it, and it may arrive late."
    case .requestVote, .preVote: "Any server with that term and log would send it after an election timeout."
    case .requestVoteInTransfer: "The target of a leadership transfer would send it."
    case .timeoutNow: "A leader that transfers its leadership would send it, and it may arrive late."
    case .confirmLeadership, .readIndex: "A server that has a read to serve would send it, and it may arrive late."
    default: "Any server in that term would send it, in reply to a request that may be an old one."
    }
  }
}
