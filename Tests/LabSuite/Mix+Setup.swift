import AuditRules
import Checkers
import Simulator
import Vocabulary

/// The initial voters and the settings of a mixed run, which depend on its seed.
///
/// Most limits are tiny in some runs, which makes rare paths common, and at their defaults in others, so queues can
/// grow.
struct MixSetup {
  let voters: ServerSet
  let settings: Settings

  /// - Parameter scope: the optional features that the lesson's servers have.
  init(servers: Int, scope: Audit.Scope, seed: UInt64) {
    // The simulation's generator starts from the same seed, so use a different sequence.
    var random = Random(seed: ~seed)
    /// Returns one of the values at random. A value that is listed twice is twice as likely.
    func pick<Value>(_ values: Value...) -> Value { values[Int(random.below(UInt64(values.count)))] }
    voters = ServerSet(first: min(servers, pick(1, 2, 3, 3, 4, 5)))
    // Entries and snapshots are larger when they contain requests and sessions.
    let scale = scope.contains(.service) ? 4 : 1
    var settings = Settings()
    settings.replication = ReplicationSettings(batch: .init(entries: pick(1, 3, 512)), window: pick(1, 2, 4))
    settings.snapshots = SnapshotSettings(
      interval: pick(150, 600, 1 << 20) * scale, chunkSize: pick(16, 64) * scale, maxLogSize: pick(500 * scale, 1 << 28)
    )
    settings.membership = MembershipSettings(
      method: pick(.jointConsensus, .jointConsensus, .singleServer), rounds: pick(2, 10), timeoutHeartbeats: pick(5, 20)
    )
    settings.service = ServiceSettings(
      sessions: pick(
        SessionLimits(), SessionLimits(resultSize: 8), SessionLimits(lifetime: .milliseconds(400)),
        SessionLimits(count: 3)),
      pendingRequests: pick(1, 2, 1000),
      retry: pick(.milliseconds(20) ... .milliseconds(40), ServiceSettings().retry),
      maxRetryTimeout: .milliseconds(400),
      attempts: pick(nil, nil, nil, 6))
    settings.availability.uncommittedBytes = pick(60 * scale, 200 * scale, 1 << 26)
    if scope.contains(.reads) { settings.reads.mode = pick(.log, .readIndex, .lease, .lease) }
    self.settings = settings
  }
}
