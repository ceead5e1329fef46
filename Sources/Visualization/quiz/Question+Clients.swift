import Simulator
import Vocabulary

// Lessons 6 and 8: how a server handles a client's request.

extension Question {
  private enum Reaction: String, CaseIterable {
    case appends = "It appends an entry to its log"
    case answers = "It responds immediately"
    case redirects = "It redirects the client to the leader, if it knows one"
    case confirms = "It confirms its leadership with the other servers"
    case forwards = "It asks the leader for a read index"
  }

  static func answer(
    to request: Request, of client: ClientID, _ step: Step, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    guard let reaction = reaction(in: step, before, after) else { return nil }
    let isRead = reaction == .confirms || reaction == .forwards
    let choices: [Reaction] = isRead ? [.appends, .answers, .confirms, .forwards] : [.appends, .answers, .redirects]
    let role = before.isLeader ? "the leader" : "a follower"
    let purpose =
      switch request.call {
      case .open: "to open a session"
      case .command: isRead ? "to read a value" : "to execute command #\(request.number)"
      }
    return Question(
      isRead ? .read : .request, "\(client) asks \(step.server), \(role), \(purpose). What does \(step.server) do?",
      answers: choices.map(\.rawValue), correct: reaction.rawValue, explanation: explanation(reaction))
  }

  private static func reaction(in step: Step, _ before: ServerView, _ after: ServerView) -> Reaction? {
    if after.last.index > before.last.index { return .appends }
    for effect in step.effects {
      switch effect {
      case .respond(let response, _):
        switch response.answer {
        case .done, .resultNotKept: return .answers
        case .redirected: return .redirects
        default: return nil
        }
      case .send(.confirmLeadership, _): return .confirms
      case .send(.readIndex, _): return .forwards
      default: break
      }
    }
    return nil
  }

  private static func explanation(_ reaction: Reaction) -> String {
    switch reaction {
    case .appends: "A request is executed only after it is committed, so all servers execute it at the same index (§8)."
    case .answers: "The command was already executed, so the server returns the result stored in the session (§8)."
    case .redirects: "Only the leader can append to the log (§8)."
    case .confirms:
      "A read needs no log entry, but the leader may have been deposed, so it first checks with a majority (§8)."
    case .forwards:
      "A follower can serve a read once it has applied all entries committed before the read arrived (thesis §6.4)."
    }
  }
}
