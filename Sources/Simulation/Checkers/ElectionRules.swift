import Simulator
import Vocabulary

/// Checks the invariants of terms, votes and roles after every step.
///
/// The checker sees every step, so it notices even a leader that lasts for only one event. Messages that a server sent
/// before a crash still count afterward, but a crash may undo a state change that the server never acted on.
///
/// 1. Each term has at most one leader.
/// 2. A leader has received votes from a majority of every voter group, judging by the votes actually sent.
/// 3. A server votes for at most one candidate per term, even across crashes, and only for a candidate that requested
///    votes in that term.
/// 4. A server's term never decreases, and is at least the term of every message that it has handled or sent. After a
///    crash, it is at least the last term that the server acted in.
/// 5. Every message carries its sender's current term. A RequestVote carries the candidate's last log position.
/// 6. Candidates and leaders have voted for themselves.
/// 7. Only candidates send RequestVote. Only leaders send AppendEntries and InstallSnapshot.
/// 8. A leader steps down only when it sees a higher term, is removed (lesson 5; rule 13 in `LogRules`), or loses its
///    quorum (lesson 7). A candidate becomes a follower only when it sees a higher term, hears from the leader of its
///    term, or sends PreVotes for the next election.
/// 9. A follower follows only a server that has sent messages as the leader of the follower's term.
/// 10. A server ignores RequestVote while it is sticky, or if it has neither a configuration nor log entries (lesson 5
///     and later).
struct ElectionRules: Sendable {
  var conventions = Conventions.all

  private struct Ballot: Hashable {
    let term: Term
    let server: ServerID
  }

  private let configuration: Configuration
  private var leaders: [Term: ServerID] = [:]
  private var votes: [Ballot: ServerID] = [:]
  private var candidates: Set<Ballot> = []
  /// The servers that have sent messages as leaders, with the terms of those messages.
  private var senders: Set<Ballot> = []
  /// The highest term in which each server has sent a message or applied an entry, indexed by server number.
  private var actedTerm = [Term](repeating: .zero, count: ServerID.allowedNumbers.upperBound + 1)
  /// The term whose leader each server has answered in its current role, indexed by server number.
  private(set) var answeredTerm = [Term?](repeating: nil, count: ServerID.allowedNumbers.upperBound + 1)

  init(_ configuration: Configuration) {
    self.configuration = configuration
  }

  mutating func check(_ step: Step) throws(Violation) {
    if case .message(let message, let sender) = step.event { try record(message, from: sender, to: step.server) }
    if step.before?.role != step.after?.role { answeredTerm[step.server.number] = nil }
    try checkTerm(of: step)
    let knownTerm = actedTerm[step.server.number]
    for effect in step.effects {
      switch effect {
      case .send(let message, let receiver): try checkSending(message, to: receiver, in: step)
      case .apply: recordAction(step.server, in: step.after?.term ?? .zero)
      default: break
      }
    }
    if let after = step.after, step.isChange { try checkChange(to: after, in: step, knownTerm) }
  }

  // MARK: Messages

  /// Rules 2, 3 and 9. Records the votes and leadership claims in a message. They count as soon as the message is sent,
  /// because it may arrive at any later time.
  private mutating func record(_ message: Message, from sender: ServerID, to receiver: ServerID) throws(Violation) {
    switch message {
    case .requestVote(let request), .requestVoteInTransfer(let request):
      candidates.insert(Ballot(term: request.term, server: sender))
      try cast(Ballot(term: request.term, server: sender), for: sender)
    case .requestVoteReply(let reply) where reply.granted:
      try conventions.require(
        candidates.contains(Ballot(term: reply.term, server: receiver)), .convention(.voteRule),
        """
        \(sender) granted its vote to \(receiver) in term \(reply.term), but \(receiver) sent no RequestVote in that \
        term.
        """)
      try cast(Ballot(term: reply.term, server: sender), for: receiver)
    case .appendEntries, .installSnapshot: senders.insert(Ballot(term: message.term, server: sender))
    default: break
    }
  }

  private mutating func cast(_ ballot: Ballot, for candidate: ServerID) throws(Violation) {
    let earlier = votes.updateValue(candidate, forKey: ballot) ?? candidate
    try require(
      earlier == candidate, .safety(.oneVote), after: .vote(by: ballot.server, in: ballot.term),
      """
      \(ballot.server) voted for \(candidate) in term \(ballot.term), but it had already voted for \(earlier) in that \
      term.
      """)
  }

  /// Whether the cluster has one server, and can never get another.
  private func isAlone(_ server: ServerView) -> Bool { server.configuration == nil && configuration.members.count == 1 }

  /// Rules 4, 5 and 7.
  private mutating func checkSending(_ message: Message, to receiver: ServerID, in step: Step) throws(Violation) {
    let sender = step.server
    if case .requestVoteReply(let reply) = message { try checkGrant(reply, to: receiver, in: step) }
    try record(message, from: sender, to: receiver)
    recordAction(sender, in: min(message.term, step.after?.term ?? message.term))
    guard let after = step.after else { return }
    if case .preVote(let preVote) = message {
      return try conventions.require(
        preVote.term == after.term.next && preVote.last == after.last, .convention(.preVote),
        """
        \(sender) is in term \(after.term). Expected its PreVote to carry the next term and its last log position, \
        \(after.last), but it carries term \(preVote.term) and position \(preVote.last).
        """)
    }
    // A removed leader may send messages just before it steps down.
    if let before = step.before, step.isVoluntaryStepDown, message.term == before.term, message.isFromLeader { return }
    try conventions.require(
      message.term == after.term, .convention(.currentTerm),
      """
      Expected \(sender)'s \(message.kind) to \(receiver) to carry its current term, \(after.term), but it carries \
      term \(message.term).
      """)
    switch message {
    case .requestVote(let request), .requestVoteInTransfer(let request):
      var explanation: String {
        "Expected \(sender)'s RequestVote to carry its last log position, \(after.last), but it has \(request.last)."
      }
      try require(request.last <= after.last, .safety(.voteRule), explanation)
      try conventions.require(request.last == after.last, .convention(.voteRule), explanation)
      let isCandidate = if case .candidate = after.role { true } else { false }
      try conventions.require(
        isCandidate, .convention(.roles),
        "\(sender) sent a RequestVote to \(receiver), but it is \(after.role), not a candidate.")
    case .appendEntries, .installSnapshot:
      var explanation: String {
        "\(sender) sent \(message.kind.withArticle) to \(receiver), but it is \(after.role), not the leader."
      }
      try require(after.isLeader || leaders[message.term] == sender, .safety(.roles), explanation)
      try conventions.require(after.isLeader, .convention(.roles), explanation)
    case .appendEntriesReply(let reply): if reply.outcome != .refused { answeredTerm[sender.number] = after.term }
    case .installSnapshotReply(let reply): if reply.outcome != .refused { answeredTerm[sender.number] = after.term }
    default: break
    }
  }

  /// Checks that a vote goes only to a candidate whose log is at least as up-to-date as the voter's (§5.4.1).
  private func checkGrant(_ reply: RequestVote.Reply, to candidate: ServerID, in step: Step) throws(Violation) {
    guard reply.granted, let request = step.event.voteRequest, let before = step.before else { return }
    // Repeating a vote does no more than the network, which may duplicate the first reply.
    guard votes[Ballot(term: reply.term, server: step.server)] != candidate else { return }
    try require(
      request.last >= before.last, .safety(.voteRule),
      """
      \(candidate)'s log ends at \(request.last), so it is less up-to-date than \(step.server)'s log, which ends at \
      \(before.last). Expected \(step.server) to refuse, but it granted the vote.
      """)
  }

  private mutating func recordAction(_ id: ServerID, in term: Term) {
    if term > actedTerm[id.number] { actedTerm[id.number] = term }
  }

  // MARK: Servers

  /// Rule 4.
  private func checkTerm(of step: Step) throws(Violation) {
    guard let after = step.after else { return }
    let id = step.server
    let minTerm = step.before?.term ?? actedTerm[id.number]
    try require(
      after.term >= minTerm, .safety(.monotonicTerms),
      step.before == nil
        ? "\(id) sent a message or applied an entry in term \(minTerm), but restarted in term \(after.term)."
        : "\(id)'s term decreased from \(minTerm) to \(after.term).")
    if case .message(let message, _) = step.event {
      if step.isIgnoredVoteRequest { return try checkIsIgnored(message, in: step) }
      // A server from a later lab may be sticky without reporting it.
      if conventions != .all, step.event.voteRequest != nil, !step.isChange, step.effects.isEmpty { return }
      try conventions.require(
        after.term >= message.term, .convention(.termRule),
        """
        \(id) received \(message.kind.withArticle) with term \(message.term). Expected it to adopt that term, but it \
        \(after.term == minTerm ? "stayed in" : "moved to") term \(after.term).
        """)
    }
  }

  /// Rule 10.
  private func checkIsIgnored(_ message: Message, in step: Step) throws(Violation) {
    let reason =
      step.before?.isSticky == true
      ? "is the leader, heard from its leader within the minimum election timeout, or has just restarted"
      : "has no configuration and an empty log"
    try conventions.require(
      !step.isChange && step.effects.isEmpty, .convention(.stickiness),
      """
      \(step.server) \(reason). Expected it to ignore \(message.kind.withArticle), but it changed its state or \
      produced an effect.
      """)
  }

  /// Checks a server's new state. `knownTerm` is the last term that the server acted in before this step.
  private mutating func checkChange(to after: ServerView, in step: Step, _ knownTerm: Term) throws(Violation) {
    try checkVote(after, in: step)
    try checkStepDown(after, in: step)
    let wasLeader = step.before?.isLeader == true && step.before?.term == after.term
    guard after.isLeader, !wasLeader else { return }
    // A lone server needs no election. It then leads term 0 after every start.
    if isAlone(after), after.term == .zero, conventions != .all { return }
    try checkNewLeader(of: step.server, in: after.term, by: after.configuration ?? configuration, knownTerm)
  }

  /// Rules 3 and 6.
  private func checkVote(_ after: ServerView, in step: Step) throws(Violation) {
    let id = step.server
    let ballot = Ballot(term: after.term, server: id)
    if let before = step.before, before.term == after.term, let vote = before.vote, after.vote != vote {
      let now = after.vote.map { "changed its vote to \($0)" } ?? "cleared its vote"
      try conventions.require(
        false, .convention(.oneVote),
        "\(id) voted for \(vote) in term \(after.term), but then \(now) in the same term.")
    }
    if step.event == .boot, let vote = votes[ballot], after.vote != vote {
      let now = after.vote.map { "a vote for \($0)" } ?? "no vote"
      try require(
        false, .safety(.oneVote), after: .vote(by: id, in: after.term),
        "\(id) voted for \(vote) in term \(after.term), but after a crash it restarted in that term with \(now).")
    }
    if case .follower(let leader) = after.role { return try checkFollowed(leader, of: id, in: after.term) }
    try conventions.require(
      after.vote == id, .convention(.oneVote),
      "\(id) is \(after.role) in term \(after.term), but has not voted for itself.")
  }

  /// Rule 9.
  private func checkFollowed(_ leader: ServerID?, of id: ServerID, in term: Term) throws(Violation) {
    guard let leader else { return }
    try conventions.require(
      senders.contains(Ballot(term: term, server: leader)), .convention(.roles),
      "\(id) follows \(leader) in term \(term), but \(leader) sent no AppendEntries in that term.")
  }

  /// Rule 8. For servers that support membership changes, rule 13 in `LogRules` checks voluntary step-downs.
  private func checkStepDown(_ after: ServerView, in step: Step) throws(Violation) {
    let isReset = if case .reset = step.event { true } else { false }
    let isRemoval = after.configuration != nil && after.role == .follower(of: nil) && after.term == step.before?.term
    try conventions.requireIfStrict(
      !step.isVoluntaryStepDown || isRemoval || isReset, .roles,
      """
      Expected \(step.server) to remain the leader of term \(step.before?.term ?? .zero) until it sees a higher term, \
      but it became \(after.role) in term \(after.term).
      """)
    guard let before = step.before, before.term == after.term, case .candidate = before.role else { return }
    try conventions.requireIfStrict(
      after.role != .follower(of: nil) || step.sendsPreVote, .roles,
      """
      Expected \(step.server) to remain a candidate in term \(after.term) until it wins, hears from a leader or sees a \
      higher term, but it became \(after.role).
      """)
  }

  /// Returns a hint that lists votes for the candidate in other terms, which it may have counted by mistake.
  private func otherVotes(for candidate: ServerID, in term: Term) -> String {
    let voters = ServerSet(bits: .max).filter { voter in
      voter != candidate
        && votes.contains { $0.key.server == voter && $0.key.term != term && $0.value == candidate }
    }
    return voters.isEmpty ? "" : " \(ServerSet(voters)) voted for it in another term."
  }

  /// Rules 1 and 2.
  private mutating func checkNewLeader(
    of id: ServerID, in term: Term, by configuration: Configuration, _ knownTerm: Term
  ) throws(Violation) {
    // A leader that crashed before it sent or applied anything may be elected again in the same term.
    if let other = leaders.updateValue(id, forKey: term) {
      try require(
        other == id && knownTerm < term, .safety(.electionSafety), after: .election(term),
        other == id
          ? """
          \(id) became the leader of term \(term) a second time. A host may send a leader's entries before it has \
          saved them (thesis §10.2.1), so a leader that resumes after a crash can create two entries at one position.
          """
          : "\(id) became the leader of term \(term), but \(other) was already elected in that term.")
    }
    let voters = configuration.voters.reduce(into: ServerSet([id])) {
      if votes[Ballot(term: term, server: $1)] == id { $0.insert($1) }
    }
    try require(
      !configuration.groups.isEmpty, .safety(.electionSafety), "\(id) became the leader, but it has no configuration.")
    for group in configuration.groups {
      let supporters = group.intersection(voters)
      try require(
        supporters.count > group.count / 2, .safety(.electionSafety),
        """
        \(id) became the leader of term \(term). Expected it to have votes from at least \(group.count / 2 + 1) of \
        \(group), but it has only \(supporters.count), from \(supporters).\(otherVotes(for: id, in: term))
        """)
    }
  }

  /// Forgets a server's term and votes after its disk was wiped.
  mutating func forget(_ id: ServerID) {
    actedTerm[id.number] = .zero
    votes = votes.filter { $0.key.server != id }
  }
}

extension Step {
  /// Whether a leader stepped down without seeing a higher term. It may have sent messages earlier in the step.
  package var isVoluntaryStepDown: Bool {
    guard let before, let after, before.isLeader, !after.isLeader else { return false }
    guard case .message(let message, _) = event else { return true }
    return message.term <= before.term
  }

  /// Whether the event is a RequestVote or PreVote that the server must ignore. Stickiness does not apply to the
  /// candidate in a leadership transfer.
  package var isIgnoredVoteRequest: Bool {
    guard case .message(let message, _) = event, let before else { return false }
    guard message.kind == .preVote || event.voteRequest != nil else { return false }
    let protectsLeader = before.isSticky && message.kind != .requestVoteInTransfer
    let mayHaveLostDisk = (before.last, before.configuration) == (.origin, Configuration.none)
    return protectsLeader || mayHaveLostDisk
  }
}

extension Step.Event {
  /// The vote request, if the event delivers one.
  fileprivate var voteRequest: RequestVote? {
    switch self {
    case .message(.requestVote(let request), _), .message(.requestVoteInTransfer(let request), _): request
    default: nil
    }
  }
}
