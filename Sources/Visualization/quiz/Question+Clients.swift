import Simulator
import Vocabulary

// Lessons 6 and 8: what a server does with a client's request.

extension Question {
  private enum Reaction: String, CaseIterable {
    case appends = "It appends an entry to its log"
    case answers = "It answers at once"
    case redirects = "It names the server that it knows as leader, if any"
    case confirms = "It asks the other servers whether they know a newer leader"
    case forwards = "It asks the leader for an index"
  }

  static func answer(
    to request: Request, of client: ClientID, _ step: Step, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    guard let reaction = reaction(in: step, before, after) else { return nil }
    let isRead = reaction == .confirms || reaction == .forwards
    let choices: [Reaction] = isRead ? [.appends, .answers, .confirms, .forwards] : [.appends, .answers, .redirects]
    let role = before.isLeader ? "the leader" : "a follower"
    let wish =
      switch request.call {
      case .open: "to open a session"
      case .command: isRead ? "for a value" : "to execute its command #\(request.number)"
      }
    return Question(
      isRead ? .read : .request, "\(client) asks \(step.server), \(role), \(wish). What does \(step.server) do?",
      answers: choices.map(\.rawValue), right: reaction.rawValue, why: why(reaction))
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

  private static func why(_ reaction: Reaction) -> String {
    switch reaction {
    case .appends: "Only what is committed in the log is executed, at the same place on all servers (§8)."
    case .answers: "The command was executed before, and the session has its result: it is not executed again (§8)."
    case .redirects: "Only the leader can append to the log (§8)."
    case .confirms:
      "A read needs no entry. But a leader that was deposed may not know it yet, so it asks a majority first (§8)."
    case .forwards: "Any server can answer once it has applied what was committed when the read came (thesis §6.4)."
    }
  }
}
