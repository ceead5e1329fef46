import Simulator
import Vocabulary

// Lessons 1 and 7: votes, terms, and who leads.

extension Question {
  private static let grants = ["It grants its vote", "It refuses"]

  static func vote(_ request: RequestVote, from candidate: ServerID, _ step: Step, _ voter: ServerView) -> Question? {
    guard let granted = step.grants(candidate) else { return nil }
    let id = step.server
    let vote = request.term == voter.term ? voter.vote : nil
    let why =
      if request.term < voter.term {
        "\(id) is in term \(voter.term), and refuses a request of an older term (§5.1)."
      } else if let vote, vote != candidate {
        "\(id) has voted for \(vote) in term \(voter.term) (§5.2)."
      } else {
        """
        \(id) has voted for no other server in term \(request.term) (§5.2). \(candidate)'s log ends at \
        \(request.last), and its own at \(voter.last): \(candidate)'s is \(granted ? "at least as" : "not as") \
        up-to-date (§5.4.1).
        """
      }
    return Question(
      .vote, "\(candidate) requests \(id)'s vote for term \(request.term). What does \(id) do?", answers: grants,
      right: grants[granted ? 0 : 1], why: why)
  }

  static func election(_ voter: ServerID, _ id: ServerID, _ before: ServerView, _ after: ServerView) -> Question? {
    guard case .candidate(let votes) = before.role, before.term == after.term else { return nil }
    let answers = ["A candidate", "The leader"]
    var all = votes
    all.insert(voter)
    return Question(
      .election, "\(id) is a candidate in term \(before.term). \(voter)'s vote arrives. What is \(id) then?",
      answers: answers, right: answers[after.isLeader ? 1 : 0],
      why: "It has the votes of \(all). It leads when a majority has voted for it (§5.2).")
  }

  static func newerTerm(
    _ message: Message, from sender: ServerID, at id: ServerID, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    let role = before.isLeader ? "leader" : "candidate"
    let answers = [
      "The \(role) of term \(before.term), as before", "The \(role) of term \(message.term)",
      "A follower in term \(message.term)",
    ]
    let isOld = after.term == before.term
    return Question(
      .newerTerm,
      """
      \(id) is the \(role) of term \(before.term). It receives \(message.kind.withArticle) of term \(message.term) \
      from \(sender). What is it then?
      """, answers: answers, right: answers[isOld ? 0 : 2],
      why: isOld
        ? "A server outside of the cluster, or a candidate while a leader is alive, does not depose a leader (§6)."
        : "A message of a newer term makes any server a follower in that term, whatever the message (§5.1).")
  }

  static func preVote(_ question: PreVote, from sender: ServerID, _ step: Step, _ voter: ServerView) -> Question? {
    let replies = step.effects.compactMap { effect -> Bool? in
      if case .send(.preVoteReply(let reply), sender) = effect { reply.granted } else { nil }
    }
    guard let granted = replies.first else { return nil }
    let id = step.server
    let answers = ["It would vote for it", "It would not"]
    let why =
      if question.term <= voter.term {
        "\(id) is in term \(voter.term) already"
      } else if question.last < voter.last {
        "\(sender)'s log ends at \(question.last), and \(id)'s at \(voter.last), which is more up-to-date"
      } else {
        "\(id) has not received a message of a leader lately, and \(sender)'s log is at least as up-to-date as its own"
      }
    return Question(
      .preVote, "\(sender) asks \(id) whether it would get its vote in term \(question.term). What does \(id) reply?",
      answers: answers, right: answers[granted ? 0 : 1],
      why: "\(why). No term and no vote changes by such a question (thesis §9.6).")
  }

  static func timeoutNow(
    from leader: ServerID, at id: ServerID, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    let answers = ["It leads", "It starts an election", "It waits for its election timer"]
    return Question(
      .timeoutNow, "\(leader) hands its leadership to \(id), and sends it a TimeoutNow. What does \(id) do?",
      answers: answers, right: answers[after.term > before.term ? 1 : 2],
      why: """
        A successor is elected like any other leader, but at once: its log is complete, and the others are asked to \
        vote although their leader is alive (thesis §3.10).
        """)
  }
}

extension Step {
  /// Whether the server grants its vote to a candidate. Nil if it does not reply.
  fileprivate func grants(_ candidate: ServerID) -> Bool? {
    for case .send(.requestVoteReply(let reply), candidate) in effects { return reply.granted }
    return nil
  }
}
