import Simulator
import Vocabulary

/// Checks how servers handle an administrator's requests.
///
/// 1. A server accepts a change or a transfer unless a documented reason to refuse it applies, and a refusal names a
///    reason that applies.
/// 2. A server reports exactly one outcome for each request that it accepted, at the latest when it steps down, and
///    that outcome is true.
/// 3. A leader appends nothing during a transfer. It postpones a command only then, or to limit its uncommitted bytes.
struct AdminRules: Sendable {
  /// An accepted change that has no outcome yet.
  private struct Change {
    let request: MembershipChange
    let term: Term
    /// The leader's last log index and its configuration when it accepted the change.
    let index: Index
    let old: Configuration
    var new: Configuration { old.result(of: request) }
  }

  /// An accepted transfer that has no outcome yet.
  private struct Transfer {
    let target: ServerID
    let term: Term
  }

  /// The change and the transfer in progress at each server, indexed by server number minus one.
  private var changes: [Change?]
  private var transfers: [Transfer?]
  private let settings: Settings
  /// Whether the servers implement lesson 7.
  private let hasAvailability: Bool

  init(servers: Int, settings: Settings, hasAvailability: Bool) {
    changes = Array(repeating: nil, count: servers)
    transfers = Array(repeating: nil, count: servers)
    self.settings = settings
    self.hasAvailability = hasAvailability
  }

  var owingOutcome: ServerSet {
    ServerSet(changes.indices.filter { changes[$0] != nil || transfers[$0] != nil }.map { ServerID($0 + 1) })
  }

  func isTransferring(_ id: ServerID) -> Bool { transfers[id.number - 1] != nil }

  /// Checks a step. `isWaiting` is true if some of the server's effects are still waiting for its disk.
  mutating func check(_ step: Step, _ reply: Audit.Reply?, logs: LogRules, isWaiting: Bool) throws(Violation) {
    let (id, place) = (step.server, step.server.number - 1)
    guard let before = step.before, let after = step.after else {
      (changes[place], transfers[place]) = (nil, nil)
      return
    }
    if let transfer = transfers[place], after.isLeader, after.term == transfer.term {
      try require(
        after.last == before.last, .leadershipTransfer,
        "Expected \(id) to append nothing during its transfer to \(transfer.target), but it appended \(after.last).")
    }
    switch (step.event, reply) {
    case (.change(let request), .change(let answer)): try check(answer, to: request, at: id, before, logs)
    case (.transfer(let target), .transfer(let answer)): try check(answer, to: target, at: id, before)
    case (.proposal(let command), .proposal(let answer)): try check(answer, to: command, at: id, before, logs)
    default: break
    }
    for effect in step.effects {
      if case .announce(let outcome) = effect { try check(outcome, of: id, after, logs) }
      if case .reportTransfer(let outcome) = effect { try check(outcome, of: id, after) }
    }
    guard !isWaiting else { return }
    if let change = changes[place], !after.leads(in: change.term) {
      throw Violation(
        .changesComplete,
        "\(id) stepped down before the request to \(change.request) had an outcome. Expected it to announce one.")
    }
    if let transfer = transfers[place], !after.leads(in: transfer.term) {
      throw Violation(
        .leadershipTransfer,
        "\(id) stepped down during its transfer to \(transfer.target). Expected it to report that outcome.")
    }
  }

  // MARK: Membership changes

  private mutating func check(
    _ answer: ChangeAnswer, to request: MembershipChange, at id: ServerID, _ server: ServerView, _ logs: LogRules
  ) throws(Violation) {
    guard let current = server.configuration else { return }
    let reasons = refusals(of: request, at: id, server, in: current, logs)
    switch answer {
    case .accepted where reasons.isEmpty:
      changes[id.number - 1] = Change(request: request, term: server.term, index: server.last.index, old: current)
    case .refused(let reason) where reasons.contains(reason): break
    // Whether enough voters are active depends on the leader's private record of replies.
    case .refused(.noVoterLeft) where hasAvailability && server.isLeader && current.result(of: request).voters != [id]:
      break
    default:
      let isOverlap = answer == .accepted && (reasons.contains(.tooEarly) || reasons.contains(.anotherChange))
      throw Violation(
        isOverlap ? .oneChange : .changesComplete,
        """
        \(id) is \(server.role) with the configuration \(current), and was asked to \(request). Expected the answer \
        "\(reasons.first.map { ChangeAnswer.refused($0) } ?? .accepted)", but got "\(answer)".
        """,
        advice: "Check which reasons for refusing a change apply in this state.")
    }
  }

  /// Returns every reason to refuse a change that applies.
  private func refusals(
    of request: MembershipChange, at id: ServerID, _ server: ServerView, in current: Configuration, _ logs: LogRules
  ) -> [ChangeAnswer.Refusal] {
    guard server.isLeader else { return [.notLeader(server.role.followed)] }
    let new = current.result(of: request)
    var reasons: [ChangeAnswer.Refusal] = []
    if isTransferring(id) { reasons.append(.leadershipTransfer) }
    if !logs.hasCommittedInTerm(server) { reasons.append(.tooEarly) }
    if isChanging(id, server) { reasons.append(.anotherChange) }
    if case .add(let added) = request, current.voters.contains(added) { reasons.append(.alreadyMember(added)) }
    if case .remove(let removed) = request, !current.voters.contains(removed) { reasons.append(.notMember(removed)) }
    if new.voters.isEmpty { reasons.append(.noVoterLeft) }
    if new == current { reasons.append(.unchanged) }
    if case .replace = request, settings.membership.method == .singleServer,
      new.voters.symmetricDifference(current.voters).count > 1
    {
      reasons.append(.moreThanOne)
    }
    return reasons
  }

  private func isChanging(_ id: ServerID, _ server: ServerView) -> Bool {
    changes[id.number - 1] != nil || server.configuration?.isJoint == true
      || server.configurationIndex > server.commitIndex
  }

  private mutating func check(
    _ outcome: ChangeOutcome, of id: ServerID, _ server: ServerView, _ logs: LogRules
  ) throws(Violation) {
    guard let change = changes[id.number - 1] else {
      throw Violation(
        .changesComplete,
        "Expected no announcement from \(id), because no administrator is waiting for it, but it announced: \(outcome)."
      )
    }
    changes[id.number - 1] = nil
    let isTrue =
      switch outcome {
      case .done(let new):
        new == change.new && logs.configurations.contains { $0.index > change.index && $0.configuration == new }
      case .notCaughtUp(let servers):
        !servers.isEmpty && servers.isSubset(of: change.new.voters.subtracting(change.old.voters))
          && server.configuration == change.old
      case .undecided: !server.leads(in: change.term)
      }
    try require(
      isTrue, .changesComplete,
      """
      \(id) was asked to \(change.request) in \(change.old). Expected a true outcome, but it announced "\(outcome)" \
      while it is \(server.role) with the configuration \(server.configuration ?? .none) and the last committed \
      configuration is \(logs.configurations.last?.configuration ?? .none).
      """)
  }

  // MARK: Leadership transfers

  private mutating func check(
    _ answer: TransferAnswer, to target: ServerID?, at id: ServerID, _ server: ServerView
  ) throws(Violation) {
    var reasons: [TransferAnswer.Refusal] = server.isLeader ? [] : [.notLeader(server.role.followed)]
    var chosen = target
    if case .accepted(let named) = answer { chosen = target ?? named }
    if server.isLeader {
      if let transfer = transfers[id.number - 1] { reasons.append(.anotherTransfer(to: transfer.target)) }
      if isChanging(id, server) { reasons.append(.membershipChange) }
      if chosen == id { reasons.append(.leadsAlready) }
      if let chosen, server.configuration?.voters.contains(chosen) == false { reasons.append(.notVoter(chosen)) }
    }
    switch answer {
    case .accepted(let named) where reasons.isEmpty && named == chosen:
      transfers[id.number - 1] = Transfer(target: named, term: server.term)
    case .refused(let reason) where reasons.contains(reason): break
    case .refused(.noCandidate) where server.isLeader && target == nil: break
    default:
      throw Violation(
        .leadershipTransfer,
        """
        \(id) is \(server.role) with the configuration \(server.configuration ?? .none), and was asked to transfer \
        leadership to \(target.map { "\($0)" } ?? "any voter"). Expected it to \
        \(reasons.first.map { "refuse because \($0)" } ?? "accept"), but its answer was "\(answer)".
        """)
    }
  }

  private mutating func check(_ outcome: TransferOutcome, of id: ServerID, _ server: ServerView) throws(Violation) {
    let expected = transfers[id.number - 1].map { transfer -> TransferOutcome in
      server.leads(in: transfer.term) ? .givenUp(transfer.target) : .steppedDown(for: transfer.target)
    }
    transfers[id.number - 1] = nil
    try require(
      outcome == expected, .leadershipTransfer,
      """
      Expected \(id) to report \(expected.map { "\"\($0)\"" } ?? "nothing, because it has no transfer in progress"), \
      but it reported "\(outcome)".
      """)
  }

  // MARK: Commands

  private func check(
    _ answer: Proposal, to command: [UInt8], at id: ServerID, _ server: ServerView, _ logs: LogRules
  ) throws(Violation) {
    guard hasAvailability, server.isLeader else { return }
    let log = logs.logs[id.number - 1].prefix(server.last.index.place)
    let bytes = log.dropFirst(server.commitIndex.place).reduce(0) { $0 + $1.size }
    let size = Entry(term: server.term, .command(command)).size
    let limit = settings.availability.uncommittedBytes
    var expected: Postponement? = bytes > 0 && bytes + size > limit ? .tooMuchUncommitted : nil
    if let transfer = transfers[id.number - 1] { expected = .leadershipTransfer(to: transfer.target) }
    let found: Postponement? = if case .postponed(let reason) = answer { reason } else { nil }
    let isAboutSize = [found, expected].allSatisfy { $0 == nil || $0 == .tooMuchUncommitted }
    try require(
      found == expected, isAboutSize ? .flowControl : .leadershipTransfer,
      """
      \(id) has \(bytes) uncommitted bytes and a limit of \(limit). Expected it to \
      \(expected.map { "postpone a command of \(size) bytes because \($0)" } ?? "accept a command of \(size) bytes"), \
      but its answer was "\(answer)".
      """)
  }
}

extension Configuration {
  /// Returns the configuration that a successful change ends with.
  fileprivate func result(of change: MembershipChange) -> Configuration {
    switch change {
    case .add(let id): Configuration(voters: voters.union([id]), learners: learners)
    case .remove(let id): Configuration(voters: voters.subtracting([id]), learners: learners)
    case .replace(let servers): Configuration(voters: servers, learners: learners)
    case .setLearners(let servers): Configuration(voters: voters.subtracting(servers), learners: servers)
    }
  }
}

extension ServerView {
  fileprivate func leads(in term: Term) -> Bool { isLeader && self.term == term }
}
