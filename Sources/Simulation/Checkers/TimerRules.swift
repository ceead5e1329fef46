import Simulator
import Vocabulary

/// The timer invariants, checked after every step.
struct TimerRules: Sendable {
  /// The initial configuration of the servers' group.
  let initial: Configuration
  let compactsLog: Bool
  var conventions = Conventions.all

  /// Checks which timers a step armed, their durations, and which timers are armed afterward.
  func check(_ step: Step, _ settings: ElectionSettings, in world: borrowing World) throws(Violation) {
    for case .arm(let timer, let range) in step.effects {
      switch timer {
      case .election: try checkElectionTimeout(range, of: step.server, settings)
      case .heartbeat: try checkHeartbeatInterval(range, of: step.server, settings)
      case .stickiness: try checkStickiness(range, of: step.server, settings)
      case .quorumCheck: try checkPeriod(range, of: step.server, settings)
      default: break
      }
    }
    guard !world.isWaiting(step.server) else { return }
    try checkElectionTimerRestart(of: step)
    try checkElectionTimerIsKept(in: step)
    try checkArmedTimers(step, in: world)
  }

  private func checkElectionTimeout(_ range: ClosedRange<Duration>, of id: ServerID, _ settings: ElectionSettings)
    throws(Violation)
  {
    let expected = settings.timeout
    var harm: String {
      range.lowerBound == range.upperBound ? " Servers that time out at the same moment split the vote." : ""
    }
    try conventions.require(
      range == expected, .convention(.electionTimer),
      """
      Expected \(id) to arm its election timer with the configured range, \(expected), but it used \(range).\(harm)
      """)
  }

  private func checkHeartbeatInterval(_ range: ClosedRange<Duration>, of id: ServerID, _ settings: ElectionSettings)
    throws(Violation)
  {
    let interval = settings.heartbeatInterval
    try conventions.require(
      range == interval...interval, .convention(.stability),
      "Expected \(id) to arm its heartbeat timer with the configured interval, \(interval), but it used \(range).",
      advice: "Check every place that arms the heartbeat timer.")
  }

  private func checkStickiness(_ range: ClosedRange<Duration>, of id: ServerID, _ settings: ElectionSettings)
    throws(Violation)
  {
    let timeout = settings.minimumTimeout
    try conventions.require(
      range == timeout...timeout, .convention(.stickiness),
      "Expected \(id) to arm its stickiness timer with the minimum election timeout, \(timeout), but it used \(range).")
  }

  private func checkPeriod(_ range: ClosedRange<Duration>, of id: ServerID, _ settings: ElectionSettings)
    throws(Violation)
  {
    let period = settings.timeout.upperBound
    try conventions.require(
      range == period...period, .convention(.quorumCheck),
      """
      Expected \(id) to arm its quorum check timer with the maximum election timeout, \(period), but it used \(range).
      """, advice: "Check every place that arms the quorum check timer.")
  }

  /// Checks that a message restarts the election timer only when the server grants a vote, hears from the current
  /// leader, steps down or starts an election. In the first two cases a voter must restart it.
  private func checkElectionTimerRestart(of step: Step) throws(Violation) {
    guard case .message(let message, let sender) = step.event, let after = step.after, !after.isLeader else { return }
    let id = step.server
    var name: String { message.kind.withArticle }
    let grants = step.effects.contains {
      if case .send(.requestVoteReply(let reply), _) = $0 { reply.granted } else { false }
    }
    let isFromLeader = message.isFromLeader && message.term == after.term && after.role == .follower(of: sender)
    let stepsDown = step.before?.isLeader == true
    let startsElection = message.startsElections && after.vote == id && after.term > step.before?.term ?? .zero
    let restarts = step.arms(.election)
    // A non-voter needs no election timer.
    let isVoter = (after.configuration ?? initial).voters.contains(id)
    try conventions.require(
      restarts || !grants || !isVoter, .convention(.electionTimer),
      """
      Expected \(id) to restart its election timer when it granted its vote to \(sender), but it did not. \(id) may \
      start a competing election too soon.
      """)
    try conventions.require(
      restarts || !isFromLeader || !isVoter || message.kind == .installSnapshot && !compactsLog,
      .convention(.electionTimer),
      "Expected \(id) to restart its election timer on \(name) from its leader \(sender), but it did not.")
    try checkStickiness(step, after: name, from: sender, isLeader: isFromLeader)
    try conventions.require(
      isFromLeader || !message.isFromLeader || message.term != after.term
        || message.kind == .installSnapshot && !compactsLog, .convention(.roles),
      """
      \(id) received \(name) from \(sender), the leader of its term. Expected it to follow \(sender), but it is \
      \(after.role).
      """)
    try conventions.require(
      !restarts || grants || isFromLeader || stepsDown || startsElection, .convention(.electionTimer),
      """
      \(id) received \(name) from \(describeSender(sender, in: step)). It did not grant a vote. Expected it to leave \
      its election timer alone, but it restarted the timer.
      """)
  }

  /// Names the sender of a message that does not count as hearing from the leader, and gives the reason.
  private func describeSender(_ sender: ServerID, in step: Step) -> String {
    guard case .message(let message, _) = step.event, let after = step.after else { return "\(sender)" }
    if message.isFromLeader && message.term == after.term {
      return "\(sender), the leader of its term, but is \(after.role) instead of following \(sender)"
    }
    guard after.role.followed == sender else { return "\(sender), which is not its leader" }
    return "its leader \(sender), but the message is not an AppendEntries or InstallSnapshot of its term"
  }

  /// Checks that neither a client nor another timer restarts the election timer of a server that keeps its role.
  private func checkElectionTimerIsKept(in step: Step) throws(Violation) {
    switch step.event {
    case .timer(.election), .boot, .message, .reset, .resumption, .crash: return
    case .timer, .request, .proposal, .snapshot, .change, .transfer:
      try conventions.require(
        !step.arms(.election) || step.before?.isLeader == true || step.after?.term != step.before?.term,
        .convention(.electionTimer),
        """
        \(step.server) did not hear from its leader, grant a vote or start an election. Expected it to leave its \
        election timer alone, but it restarted the timer.
        """)
    }
  }

  /// Checks that the stickiness timer restarts if and only if the message is from the current leader.
  private func checkStickiness(
    _ step: Step, after name: @autoclosure () -> String, from sender: ServerID, isLeader: Bool
  ) throws(Violation) {
    let id = step.server
    try conventions.require(
      step.arms(.stickiness) || !isLeader || step.after?.configuration == nil, .convention(.stickiness),
      "Expected \(id) to restart its stickiness timer on \(name()) from its leader \(sender), but it did not.")
    try conventions.require(
      isLeader || !step.arms(.stickiness), .convention(.stickiness),
      """
      \(id) received \(name()) from \(describeSender(sender, in: step)). Expected it to leave its stickiness \
      timer alone, but it armed the timer.
      """)
  }

  /// Checks that the right timers are armed. A server without an armed timer never acts on its own again.
  private func checkArmedTimers(_ step: Step, in world: borrowing World) throws(Violation) {
    let id = step.server
    guard let after = step.after else { return }
    if after.configuration != nil {
      let isArmed = world.deadline(of: .stickiness, at: id) != nil
      // A server that has lost its leader may ignore the timer instead of canceling it.
      var isObsolete: Bool { isArmed && after.role.followed == nil && !after.isLeader && conventions != .all }
      try conventions.require(
        after.isSticky == (isArmed || after.isLeader) || isObsolete, .convention(.stickiness),
        """
        \(id) is \(after.role), and its stickiness timer is \(isArmed ? "armed" : "not armed"). Expected `isSticky` to \
        be \(!after.isSticky), but it is \(after.isSticky).
        """)
    }
    guard (after.configuration ?? initial).voters.contains(id) else { return }
    if after.isLeader {
      try require(
        world.deadline(of: .heartbeat, at: id) != nil, .progress(.liveness),
        "Expected leader \(id) to have its heartbeat timer armed, but it does not, so it will stop sending heartbeats.",
        advice: "Check which events arm this timer and which cancel it.")
      try conventions.requireIfStrict(
        world.deadline(of: .election, at: id) == nil, .electionTimer,
        "Expected leader \(id) to have canceled its election timer, but the timer is still armed.")
    } else {
      try require(
        world.deadline(of: .election, at: id) != nil, .progress(.liveness),
        """
        \(id) is not the leader. Expected its election timer to be armed, but it is not, so \(id) will never start an \
        election.
        """,
        advice: "Check which events arm this timer and which cancel it.")
    }
  }
}

extension Timer {
  /// The timer that runs for the minimum election timeout after each message from the current leader (lesson 5).
  static let stickiness = Timer("stickiness")
}

extension Message {
  /// Whether the message is an AppendEntries or InstallSnapshot request, which only leaders send.
  var isFromLeader: Bool {
    switch self {
    case .appendEntries, .installSnapshot: true
    default: false
    }
  }

  /// Whether this kind of message can cause its receiver to start an election.
  fileprivate var startsElections: Bool {
    switch self {
    case .preVoteReply, .timeoutNow: true
    default: false
    }
  }
}
