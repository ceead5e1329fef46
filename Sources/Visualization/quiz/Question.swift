import Simulator
import Vocabulary

/// A multiple-choice question about how a server handles an event.
struct Question {
  /// The subject of a question. Each topic belongs to one lesson.
  enum Topic {
    case vote, election, newerTerm
    case consistency, commitment, endOfLog
    case restart, orderOfEffects
    case compaction, transferOfSnapshot
    case configuration
    case request
    case preVote, timeoutNow
    case read

    /// The name of the lesson that introduces the topic.
    var lesson: String {
      switch self {
      case .vote, .election, .newerTerm: "LeaderElection"
      case .consistency, .commitment, .endOfLog: "LogReplication"
      case .restart, .orderOfEffects: "Persistence"
      case .compaction, .transferOfSnapshot: "Snapshots"
      case .configuration: "Membership"
      case .request: "KeyValue"
      case .preVote, .timeoutNow: "Availability"
      case .read: "Reads"
      }
    }
  }

  let topic: Topic
  /// The state of the cluster before the event, one line per server.
  private(set) var state: [String] = []
  let text: String
  let answers: [String]
  let correct: String
  let explanation: String

  /// Creates a question about an event. Returns nil if there is nothing to predict.
  init?(about event: QuizEvent) {
    guard let question = Self.question(about: event), question.answers.contains(question.correct) else { return nil }
    self = question
    state = event.state
  }

  init(_ topic: Topic, _ text: String, answers: [String], correct: String, explanation: String) {
    self.topic = topic
    self.text = text
    self.answers = answers
    self.correct = correct
    self.explanation = explanation
  }

  private static func question(about event: QuizEvent) -> Question? {
    switch event.kind {
    case .injected(let id, let before, let after, wasDown: true): restart(of: id, before, after)
    case .injected(let id, let before, let after, wasDown: false): compaction(at: id, before, after)
    case .event(let step): question(about: step)
    }
  }

  private static func question(about step: Step) -> Question? {
    guard let before = step.before, let after = step.after else { return nil }
    switch step.event {
    case .message(let message, let sender):
      if !before.isFollower, message.term > before.term {
        return newerTerm(message, from: sender, at: step.server, before, after)
      }
      return question(about: message, from: sender, step, before, after)
    case .request(let request, let client): return answer(to: request, of: client, step, before, after)
    default: return nil
    }
  }

  private static func question(
    about message: Message, from sender: ServerID, _ step: Step, _ before: ServerView, _ after: ServerView
  ) -> Question? {
    switch message {
    case .requestVote(let request): vote(request, from: sender, step, before)
    case .requestVoteReply(let reply) where reply.granted: election(sender, step.server, before, after)
    case .preVote(let question): preVote(question, from: sender, step, before)
    case .timeoutNow where before.isFollower: timeoutNow(from: sender, at: step.server, before, after)
    case .appendEntries(let request) where !request.entries.isEmpty:
      appendEntries(request, from: sender, step, before, after)
    case .appendEntriesReply(let reply): reaction(to: reply, of: sender, step, before, after)
    case .installSnapshot(let chunk): installation(chunk, from: sender, at: step.server, before, after)
    default: nil
    }
  }
}

extension ServerView {
  var isFollower: Bool { if case .follower = role { true } else { false } }
}
