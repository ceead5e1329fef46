import Simulator
import Vocabulary

/// The messages that a server sent while it handled one event.
extension Step {
  /// The reply to a RequestVote, if the server sent one.
  public var vote: RequestVote.Reply? {
    for case (.requestVoteReply(let reply), _) in sent { return reply }
    return nil
  }

  /// How the server responded to a RequestVote. It completes the phrase "but it …" in a failure message.
  public var voteOutcome: String {
    guard let vote else { return "did not reply" }
    return vote.granted ? "granted its vote" : "refused"
  }

  /// The reply to an AppendEntries, if the server sent one.
  public var appendEntriesReply: AppendEntries.Reply? {
    for case (.appendEntriesReply(let reply), _) in sent { return reply }
    return nil
  }

  /// Returns the servers that were sent a message of this kind.
  public func receivers(of kind: Message.Kind) -> ServerSet {
    ServerSet(sent.filter { $0.message.kind == kind }.map(\.receiver))
  }
}
