import Checkers
import Simulator
import Vocabulary

/// Checks that a leader has the evidence to serve a linearizable read, whether it answers a client or a ReadIndex.
///
/// A read without that evidence is stale only if another leader happens to commit a write at that moment, which a
/// random run rarely arranges. These rules fail without waiting for that.
///
/// 1. A quorum has replied to a request that the leader sent after the read first reached a server, or the leader has a
///    lease.
/// 2. A lease requires that leases are enabled, that the leader is a voter and has accepted no transfer in its term,
///    and that a quorum is certain to be sticky.
///
/// A quorum of any configuration that the leader had during the period in question is enough.
struct ReadRules: Sendable {
  let settings: Settings
  let conventions: Conventions

  /// Checks a read that `step.server` served as the leader. The read first reached a server in step `arrival`.
  func check(_ read: ReadID, since arrival: Int, in step: Step, _ acks: FollowerAcknowledgments) throws(Violation) {
    let id = step.server
    let current = step.after?.configuration ?? .none
    let configurations = [current] + acks.configurations(sinceStep: arrival)
    let confirming = acks.confirming(sinceStep: arrival)
    guard !configurations.contains(where: { $0.isQuorum(confirming.union([id])) }) else { return }
    let context = """
      \(id) served the read \(read) in the configuration \(current), although only \(confirming) \
      had confirmed its leadership since the read arrived.
      """
    try require(settings.reads.mode == .lease, .safety(.readIndex), "\(context) Expected it to wait for a quorum.")
    try require(
      !acks.hasSentTimeoutNow, .safety(.lease), "\(context) Expected it to have no lease after its TimeoutNow.")
    try conventions.require(
      !acks.hasTransferred, .convention(.lease),
      "\(context) Expected it to have no lease, because it has accepted a leadership transfer in this term.")
    // A sole voter elects itself when it restarts, regardless of stickiness.
    try require(
      current.voters.contains(id) || current.voters.count > 1, .safety(.lease),
      "\(context) Expected it to have no lease, because the only voter needs no election.")
    try conventions.require(
      current.voters.contains(id), .convention(.lease),
      "\(context) Expected it to have no lease, because it is not a voter.")
    let duration = settings.election.minimumTimeout
    let sticky = acks.sticky(at: step.time, for: duration)
    try require(
      ([current] + acks.configurations(at: step.time, within: duration)).contains {
        $0.isQuorum(sticky.union([id]))
      }, .safety(.lease),
      """
      \(context) Expected it to have no lease, because only \(sticky) acknowledged an AppendEntries that it sent \
      within the minimum election timeout.
      """)
  }
}
