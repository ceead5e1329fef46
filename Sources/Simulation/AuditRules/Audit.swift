// The AuditRules module has the additional checks of the mixed runs. It is separate from Checkers, so that the labs
// that never run these checks do not wait for them to be optimized.
//
// Start with `check` below, which passes each step to the rules in the other files.

import Checkers
import Simulator
import Vocabulary

/// Additional checks for the randomized runs of lessons 5 to 8, which follow every request from its arrival to its
/// outcome and record which features occurred together.
///
/// These checks are optional (`CheckedCluster.audit`), because they assume that servers exchange only their own
/// messages, sync instantly, and have clocks that are good enough for leases. Many scripted tests break those
/// assumptions on purpose.
package struct Audit: Auditor {
  /// What the servers implement beyond membership changes.
  package struct Scope: OptionSet, Sendable {
    package let rawValue: Int

    package init(rawValue: Int) { self.rawValue = rawValue }

    /// Client sessions (§8).
    package static let service = Scope(rawValue: 1)
    /// PreVote, CheckQuorum, learners and leadership transfer.
    package static let availability = Scope(rawValue: 2)
    /// Reads that bypass the log (thesis §6.4).
    package static let reads = Scope(rawValue: 4)
  }

  /// The combinations of feature and situation that have occurred.
  package private(set) var combinations = Combinations()
  private let scope: Scope
  private let settings: Settings
  private var conventions = Conventions.all
  private var changes: ChangeRules
  private var transfers: TransferRules
  private var candidacies: CandidacyRules
  private var clients: ClientRules
  /// The contacts of each server in the last term in which it was the leader, indexed by server number minus one.
  private var acks: [FollowerAcknowledgments]
  /// The number of steps so far.
  private var stepCount = 0

  /// Creates the checks for a cluster.
  package init(_ scope: Scope, servers: Int, settings: Settings) {
    self.scope = scope
    self.settings = settings
    changes = ChangeRules(servers: servers, method: settings.membership.method)
    transfers = TransferRules(servers: servers)
    candidacies = CandidacyRules(servers: servers)
    clients = ClientRules(servers: servers)
    acks = Array(repeating: FollowerAcknowledgments(term: .zero), count: servers)
  }

  package mutating func enforce(_ conventions: Conventions) {
    self.conventions = conventions
    changes.conventions = conventions
    transfers.conventions = conventions
    candidacies.conventions = conventions
    clients.conventions = conventions
  }

  /// Returns whether a server has accepted a membership change or a transfer, and has not reported its outcome.
  package func hasPendingOutcome(_ id: ServerID) -> Bool {
    changes.hasPendingChange(id) || transfers.target(of: id) != nil
  }

  /// Returns the linearizable reads that a server has received since it started, and has not responded to.
  package func unansweredReads(at id: ServerID) -> [ReadID] { clients.unansweredReads[id.number - 1] }

  /// Checks a step that `logs` has already seen.
  package mutating func check(_ step: Step, _ reply: Step.Reply?, logs: LogRules, in world: World) throws(Violation) {
    let id = step.server
    let serverIndex = step.server.number - 1
    stepCount += 1
    let target = transfers.target(of: id)
    // Lab 7's server may also run an earlier lab's tests. It is recognized by its timer.
    let checksQuorum = scope.contains(.availability) || world.deadline(of: .quorumCheck, at: id) != nil
    if checksQuorum { recordAcknowledgments(in: step, reply) }
    if scope.contains(.availability) {
      try checkAvailability(step, reply, transferringTo: target, logs: logs, in: world)
    }
    let active = checksQuorum ? acks[serverIndex].recentlyActive : nil
    try changes.check(step, reply, logs: logs, active: active, isTransferring: target != nil)
    let served = try clients.check(step, number: stepCount, committed: logs.committed.count)
    if scope.contains(.reads) { try checkReads(step, served.leaderReads) }

    let features = Feature.all(in: step, reply) + served.features
    guard !features.isEmpty else { return }
    combinations.record(
      features, in: Situation.all(at: step, logs: logs, running: world.running, isTransferring: target != nil))
  }

  // MARK: Availability

  private mutating func recordAcknowledgments(in step: Step, _ reply: Step.Reply?) {
    let serverIndex = step.server.number - 1
    if let after = step.after, after.isLeader, acks[serverIndex].term != after.term {
      acks[serverIndex] = FollowerAcknowledgments(term: after.term)
    }
    if step.before?.isLeader == true || step.after?.isLeader == true {
      acks[serverIndex].record(step, number: stepCount, reply)
    }
  }

  private mutating func checkAvailability(
    _ step: Step, _ reply: Step.Reply?, transferringTo target: ServerID?, logs: LogRules, in world: World
  ) throws(Violation) {
    let id = step.server
    try candidacies.check(step)
    let isChanging = step.before.map { changes.isChanging(id, $0) } ?? false
    try transfers.check(step, reply, active: acks[id.number - 1].recentlyActive, isChanging: isChanging)
    try conventions.require(
      step.after?.isLeader != true || step.after?.configuration?.voters == [id]
        || world.deadline(of: .quorumCheck, at: id) != nil, .convention(.quorumCheck),
      "Expected leader \(id) to have its quorum check timer armed, but it does not.",
      advice: "Check which events arm this timer and which cancel it.")
    guard case .proposal(let command) = step.event, case .proposal(let answer) = reply, let leader = step.before,
      leader.isLeader
    else { return }
    let log = logs.logs[id.number - 1].prefix(leader.last.index.intValue)
    let bytes = log.dropFirst(leader.commitIndex.intValue).reduce(0) { $0 + $1.size }
    let size = Entry(term: leader.term, .command(command)).size
    let limit = settings.availability.uncommittedBytes
    let isFull = bytes > 0 && bytes + size > limit
    let reasons =
      (target.map { [Postponement.leadershipTransfer(to: $0)] } ?? []) + (isFull ? [.tooMuchUncommitted] : [])
    let actual: Postponement? = if case .postponed(let reason) = answer { reason } else { nil }
    // A leader that is no longer a voter may stop its log for a successor, but need not.
    if case .leadershipTransfer(let successor)? = actual, let voters = leader.configuration?.voters,
      !voters.contains(id), voters.contains(successor)
    {
      return
    }
    let isAboutSize = (actual ?? reasons.first) == .tooMuchUncommitted
    try conventions.require(
      actual.map(reasons.contains) ?? reasons.isEmpty,
      isAboutSize ? .convention(.flowControl) : .convention(.leadershipTransfer),
      """
      \(id) has \(bytes) uncommitted bytes and a limit of \(limit), and received a command of \(size) bytes. Expected \
      it to \(reasons.first.map { "postpone the command because \($0)" } ?? "accept the command"), but got the answer \
      "\(answer)".
      """)
  }

  // MARK: Reads

  private mutating func checkReads(_ step: Step, _ served: [(read: ReadID, arrival: Int)]) throws(Violation) {
    let id = step.server
    for (read, arrival) in served {
      try ReadRules(settings: settings, conventions: conventions)
        .check(read, since: arrival, in: step, acks[id.number - 1])
    }
    guard let after = step.after else { return }
    try conventions.requireIfStrict(
      step.event != .boot || after.term == .zero || after.isSticky, .lease,
      "\(id) restarted, and a lease may depend on its last acknowledgment. Expected it to be sticky, but it is not.")
    guard case .message(.confirmLeadership(let request), let sender) = step.event, request.term == after.term else {
      return
    }
    if step.arms(.stickiness) { acks[sender.number - 1].roundsAreSticky = true }
    try conventions.requireIfStrict(
      step.effects.contains(.send(.confirmLeadershipReply(request.reply(in: after.term)), to: sender)),
      .readIndex,
      "Expected \(id) to reply to the ConfirmLeadership from \(sender) with its current term, but it did not.")
  }
}

extension CheckedCluster {
  /// The additional checks of a mixed run, or nil if they are disabled.
  package var audit: Audit? { auditors.first as? Audit }

  /// Enables the additional checks of a mixed run.
  package mutating func startAudit(_ scope: Audit.Scope) {
    auditors = [Audit(scope, servers: servers.count, settings: simulation.settings)]
    auditors[0].enforce(conventions)
  }
}

extension LogRules {
  /// Returns whether a server has committed an entry from its current term.
  func hasCommittedInTerm(_ server: ServerView) -> Bool {
    let count = server.commitIndex.intValue
    return count > 0 && count <= committed.count && committed[count - 1].term == server.term
  }
}

// Checkers keeps these internal, because they would be ambiguous in tests that also import a lesson.
extension Timer {
  static let quorumCheck = Timer("quorum check")
  static let stickiness = Timer("stickiness")
}
