import Simulator
import Vocabulary

// Lessons 1 and 7: votes, terms and leadership.

extension Question {
  private static let voteAnswers = ["It grants its vote", "It refuses"]

  static func vote(_ request: RequestVote, from candidate: ServerID, _ step: Step, _ voter: ServerView) -> Question? {
    guard let granted = step.grants(candidate) else { return nil }
    let id = step.server
    let vote = request.term == voter.term ? voter.vote : nil
    let explanation =
      if request.term < voter.term {
        "\(id) is in term \(voter.term), so it refuses requests from older terms (§5.1)."
      } else if let vote, vote != candidate {
        "\(id) has already voted for \(vote) in term \(voter.term) (§5.2)."
      } else {
        """
        \(id) has not voted for another server in term \(request.term) (§5.2). \(candidate)'s log ends at \
        \(request.last) and \(id)'s ends at \(voter.last), so \(candidate)'s log is \
        \(granted ? "at least as" : "less") up-to-date (§5.4.1).
        """
      }
    return Question(
      .vote, "\(candidate) requests \(id)'s vote for term \(request.term). What does \(id) do?", answers: voteAnswers,
      correct: voteAnswers[granted ? 0 : 1], explanation: explanation)
  }

  static func election(_ voter: ServerID, _ id: ServerID, _ before: ServerView, _ after: ServerView) -> Question? {
    guard case .candidate(let votes) = before.role, before.term == after.term else { return nil }
    let answers = ["A candidate", "The leader"]
    var all = votes
    all.insert(voter)
    return Question(
      .election, "\(id) is a candidate in term \(before.term) and receives \(voter)'s vote. What is its role now?",
      answers: answers, correct: answers[after.isLeader ? 1 : 0],
      explanation: "It has votes from \(all). A candidate becomes the leader once a majority has voted for it (§5.2).")
  }

  static func newerTerm(
    _ message: Message, from sender: ServerID, at id: ServerID, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    let role = before.isLeader ? "the leader" : "a candidate"
    let answers = [
      "Still \(role) in term \(before.term)",
      "\(before.isLeader ? "The leader" : "A candidate") in term \(message.term)",
      "A follower in term \(message.term)",
    ]
    let keepsTerm = after.term == before.term
    return Question(
      .newerTerm,
      """
      \(id) is \(role) in term \(before.term). It receives \(message.kind.withArticle) with term \(message.term) \
      from \(sender). What is its role now?
      """, answers: answers, correct: answers[keepsTerm ? 0 : 2],
      explanation: keepsTerm
        ? "A leader ignores higher terms from non-members, and from candidates while it is active (§6)."
        : "A server that sees a higher term in any message becomes a follower in that term (§5.1).")
  }

  static func preVote(_ request: PreVote, from sender: ServerID, _ step: Step, _ voter: ServerView) -> Question? {
    let replies = step.effects.compactMap { effect -> Bool? in
      if case .send(.preVoteReply(let reply), sender) = effect { reply.granted } else { nil }
    }
    guard let granted = replies.first else { return nil }
    let id = step.server
    let answers = ["It grants the PreVote", "It refuses"]
    let explanation =
      if request.term <= voter.term {
        "\(id) is already in term \(voter.term)"
      } else if request.last < voter.last {
        "\(id)'s log ends at \(voter.last), so it is more up-to-date than \(sender)'s, which ends at \(request.last)"
      } else if !granted {
        "\(id) is the leader, has recently heard from one, or has just restarted"
      } else {
        "\(id) has not heard from a leader recently, and \(sender)'s log is at least as up-to-date as its own"
      }
    return Question(
      .preVote, "\(sender) sends \(id) a PreVote request for term \(request.term). What does \(id) do?",
      answers: answers, correct: answers[granted ? 0 : 1],
      explanation: "\(explanation). A PreVote request never changes a term or a vote (thesis §9.6).")
  }

  static func timeoutNow(
    from leader: ServerID, at id: ServerID, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    let answers = ["It becomes the leader", "It starts an election", "It waits for its election timer"]
    return Question(
      .timeoutNow, "\(leader) is transferring leadership to \(id) and sends it TimeoutNow. What does \(id) do?",
      answers: answers, correct: answers[after.term > before.term ? 1 : 2],
      explanation: """
        The target must win an election like any other leader, but it starts one immediately. Its log is up-to-date, \
        and the other servers vote even though their leader is still active (thesis §3.10).
        """)
  }
}

extension Step {
  /// Returns whether the server grants its vote to a candidate, or nil if it does not reply.
  fileprivate func grants(_ candidate: ServerID) -> Bool? {
    for case .send(.requestVoteReply(let reply), candidate) in effects { return reply.granted }
    return nil
  }
}
