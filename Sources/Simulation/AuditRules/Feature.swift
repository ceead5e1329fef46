import Checkers
import Simulator
import Vocabulary

/// Something that a server does in a step. Each raw value completes the phrase "a server …".
package enum Feature: String, CaseIterable, Sendable {
  // Lessons 1 to 5.
  case vote = "grants a vote"
  case victory = "becomes the leader"
  case commit = "commits an entry as the leader"
  case restart = "restarts"
  case compaction = "compacts its log"
  case installation = "installs a snapshot"
  case changeRequest = "is asked to change the membership"
  case change = "accepts a membership change"
  // Lesson 6.
  case result = "returns the result of a log entry"
  case redirect = "redirects a client"
  case busy = "responds that it is busy"
  case retryAfterBusy = "receives a retry after \"busy\""
  case duplicate = "receives a duplicate of a completed request"
  case expiry = "reports an expired session"
  // Lesson 7.
  case preVote = "grants a PreVote"
  case quorumLoss = "steps down without a quorum"
  case transferRequest = "is asked to transfer leadership"
  case timeoutNow = "receives TimeoutNow"
  case postponement = "postpones a command"
  // Lesson 8.
  case read = "receives a linearizable read"
  case confirmedRead = "answers a read after confirming its leadership"
  case leaseRead = "answers a read under a lease"
  case forwardedRead = "answers a read with the leader's read index"
  case staleRead = "answers a stale read"
  case readIndexRequest = "receives ReadIndex"
  case leaseReadIndex = "answers ReadIndex under a lease"

  /// Returns the features that a step shows, except those that `ClientRules` detects.
  static func all(in step: Step, _ reply: Step.Reply?) -> [Feature] {
    var features: [Feature] = []
    switch step.event {
    case .boot: if step.after?.term != .zero { features.append(.restart) }
    case .message(.timeoutNow, _): features.append(.timeoutNow)
    case .message(.readIndex, _): features.append(.readIndexRequest)
    case .change: features.append(.changeRequest)
    case .transfer: features.append(.transferRequest)
    default: break
    }
    if case .change(.accepted) = reply { features.append(.change) }
    if case .proposal(.postponed) = reply { features.append(.postponement) }
    for effect in step.effects {
      if case .send(.requestVoteReply(let reply), _) = effect, reply.granted { features.append(.vote) }
      if case .send(.preVoteReply(let reply), _) = effect, reply.granted { features.append(.preVote) }
    }
    guard step.isChange, let before = step.before, let after = step.after else { return features }
    if after.isLeader, !before.isLeader { features.append(.victory) }
    if before.isLeader, after.commitIndex > before.commitIndex { features.append(.commit) }
    if step.isQuorumLoss { features.append(.quorumLoss) }
    if after.base != before.base {
      if case .snapshot = step.event { features.append(.compaction) } else { features.append(.installation) }
    }
    return features
  }

  /// Returns the features that a response shows. `immediately` is true if the request arrived in the same step.
  static func all(
    answering answer: Response.Answer, _ consistency: ReadConsistency?, by server: ServerView, immediately: Bool
  ) -> [Feature] {
    switch (answer, consistency) {
    case (.done, nil): [.result]
    case (.done, .stale): [.staleRead]
    case (.done, .linearizable) where !server.isLeader: [.forwardedRead]
    case (.done, .linearizable): [immediately && !server.isOnlyVoter ? .leaseRead : .confirmedRead]
    case (.redirected, _): [.redirect]
    case (.busy, _): [.busy]
    case (.expired, _): [.expiry]
    case (.opened, _), (.resultNotKept, _), (.refused, _): []
    }
  }
}

extension ServerView {
  /// Whether the server, if it is the leader, can confirm its leadership without a message or a lease.
  var isOnlyVoter: Bool { configuration?.voters.count == 1 }
}

/// The circumstances of a server when it handles an event. Each raw value completes the phrase "while …".
package enum Situation: String, CaseIterable, Sendable {
  case joint = "its configuration is joint"
  case uncommitted = "its configuration is uncommitted"
  case singleVoter = "its configuration has a single voter"
  case outside = "it is not a member of its own configuration"
  case unknownSender = "the sender is not in its configuration"
  case compacted = "its log begins with a snapshot"
  case voterDown = "a voter is down"
  case newLeader = "it is a leader that has not committed an entry from its term"
  // Lesson 7.
  case learner = "it is a learner"
  case hasLearners = "its configuration has learners"
  case transfer = "it is transferring its leadership"

  /// Returns the situations that the server is in when a step begins or, if it starts in that step, ends.
  static func all(at step: Step, logs: LogRules, running: ServerSet, isTransferring: Bool) -> [Situation] {
    guard let server = step.before ?? step.after, let configuration = server.configuration else { return [] }
    return allCases.filter { situation in
      switch situation {
      case .joint: configuration.isJoint
      case .uncommitted: server.configurationIndex > max(server.commitIndex, 1)
      case .singleVoter: configuration.voters.count == 1
      case .outside: !configuration.members.contains(step.server)
      case .unknownSender:
        if case .message(_, let sender) = step.event { !configuration.members.contains(sender) } else { false }
      case .compacted: server.base != .origin
      case .voterDown: !configuration.voters.isSubset(of: running)
      case .newLeader: server.isLeader && !logs.hasCommittedInTerm(server)
      case .learner: configuration.learners.contains(step.server)
      case .hasLearners: !configuration.learners.isEmpty
      case .transfer: isTransferring
      }
    }
  }
}

/// The pairs of feature and situation that have occurred in one or more runs.
package struct Combinations: Sendable {
  private var situations: [Feature: Set<Situation>] = [:]

  package init() {}

  mutating func record(_ features: [Feature], in current: [Situation]) {
    for feature in features { situations[feature, default: []].formUnion(current) }
  }

  package func contains(_ feature: Feature, in situation: Situation) -> Bool {
    situations[feature]?.contains(situation) == true
  }

  /// Adds the pairs from another run.
  package mutating func formUnion(_ other: Combinations) {
    for (feature, seen) in other.situations { situations[feature, default: []].formUnion(seen) }
  }
}
