import LeaderElection
import Simulator
import Vocabulary

extension Flaw {
  static var lesson1: [Flaw] {
    let lesson = Lesson(correct: Correct.erased, wording: Wording(showing: [.votes], prompt: ""), commands: [])
    return [Flaw("1-forgotten-vote", ForgottenVote.self, in: lesson), Flaw("1-old-vote", OldVote.self, in: lesson)]
  }
}

private struct Correct: ServerWrapper { var server: ElectingServer }

/// Recovers its term after a restart, but not its vote.
private struct ForgottenVote: ServerWrapper {
  var server: ElectingServer

  static func altering(_ disk: DiskImage) -> DiskImage {
    var disk = disk
    disk.savedState.vote = nil
    return disk
  }
}

/// Counts a vote from an earlier term.
private struct OldVote: ServerWrapper {
  var server: ElectingServer

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    guard case .requestVoteReply(let reply) = message else { return server.receive(message, from: sender) }
    let current = RequestVote.Reply(term: max(reply.term, status.term), granted: reply.granted)
    return server.receive(.requestVoteReply(current), from: sender)
  }
}
