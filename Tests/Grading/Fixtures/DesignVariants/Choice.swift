import Foundation

/// A departure from the reference design. Every choice is safe and live unless its name begins with `unsafe`.
///
/// The environment variable `DESIGN` lists choices and presets, separated by commas.
enum Choice: String, CaseIterable {
  /// Every higher term restarts the election timer.
  case resetOnAnyStepDown
  /// A candidate that a majority refuses becomes a follower.
  case loserStepsDown
  /// Requests from earlier terms get no reply, except for a leader's requests in lab 5.
  case ignoreStale
  /// A candidate repeats unanswered vote requests.
  case resendVotes
  /// Timers are never canceled. A server ignores those that it no longer needs.
  case lazyTimers
  /// A sole voter waits for its election timeout after booting.
  case soloWaits
  /// A leader steps down if no majority replies within an election timeout (thesis §6.2).
  case checkQuorum
  /// Broadcasts go out in descending order of server ID.
  case reverseOrder
  /// A leader appends no no-op, unless a membership change needs one.
  case noNoop
  /// A leader ignores hints and backs up one entry per conflict.
  case decrementByOne
  /// New entries wait for the next heartbeat.
  case entriesOnlyOnHeartbeat
  /// A leader broadcasts its commit index as soon as it advances.
  case eagerCommit
  /// A hint skips exactly the follower's conflicting term (§5.3).
  case firstOfTermHint
  /// Every request has the number zero. This implies `matchNeverDrops`.
  case noNumbers
  /// The request after a conflict carries entries.
  case probesCarryEntries
  /// Requests ignore the batch limits.
  case noBatchLimit
  /// An entry of any term is committed once every server stores it (§5.4.2). Only for fixed membership: labs 2 and 4.
  case commitIfOnAll
  /// A leader skips the heartbeat to a follower that was sent entries during the last interval.
  case idleHeartbeats
  /// Every proposal and heartbeat sends the log from `nextIndex` on, and only replies move `nextIndex`.
  case classroom
  /// Like `classroom`, but a proposal waits while a request is unanswered.
  case oneInFlight
  /// One batch is in flight at a time, and heartbeats are empty.
  case stopAndWait
  /// A follower removes the entry that conflicts with `previous`, and all that follow it.
  case truncatesOnConflict
  /// Heartbeats carry the smaller of the follower's `matchIndex` and the commit index.
  case cappedCommit
  /// A follower answers a request that starts below its commit index with a match through that index.
  case acksCommitIndex
  /// A leader never lowers `matchIndex`, even if the follower has lost its disk. Lab 2 always works this way.
  case matchNeverDrops
  /// A leader also infers a lost disk from a hint below `matchIndex`.
  case hintRevealsWipe
  /// A snapshot is sent in a single message.
  case oneChunk
  /// A leader compacts its log even during a snapshot transfer, so a follower may lag until the load drops.
  case neverPostpone
  /// A follower installs a snapshot of entries that it has but has not committed, and keeps the rest (Figure 13).
  case saveSnapshotKeepSuffix
  /// A chunk at offset zero discards the partial snapshot (Figure 13).
  case offsetZeroRestarts
  /// A snapshot that a follower does not need leaves its commit index unchanged.
  case noCommitFromSnapshot
  /// A server votes even if it has neither a configuration nor a log (thesis §4.1).
  case blankVotes
  /// The first leader appends a no-op instead of the initial configuration.
  case noInitialConfiguration
  /// A leader commits entries of earlier terms by counting replicas (Figure 8).
  case unsafeOldTermCommit
  /// A restart loses the vote.
  case unsafeForgetVote
  /// A follower removes its uncommitted entries after `previous`, even without a conflict.
  case unsafeTruncate
  /// A voter compares logs by length alone.
  case unsafeLongestLogWins

  /// Whether `DESIGN` selects this choice.
  var isOn: Bool { Self.selected & bit != 0 }

  /// One of 64 bits, chosen by the enum's tag. A `Set` would hash the raw value, which is slow in unoptimized code.
  private var bit: UInt64 { 1 &<< UInt64(unsafeBitCast(self, to: UInt8.self)) }

  private static let presets: [String: [Choice]] = [
    "textbook": [
      .classroom, .noNoop, .noNumbers, .firstOfTermHint, .noBatchLimit, .soloWaits, .lazyTimers, .matchNeverDrops,
      .offsetZeroRestarts, .saveSnapshotKeepSuffix, .blankVotes,
    ],
    "etcdLike": [
      .loserStepsDown, .ignoreStale, .resetOnAnyStepDown, .eagerCommit, .noNumbers, .probesCarryEntries, .cappedCommit,
      .acksCommitIndex, .oneChunk, .soloWaits,
    ],
  ]

  private static let selected: UInt64 = (ProcessInfo.processInfo.environment["DESIGN"] ?? "")
    .split(separator: ",").flatMap { choices(named: String($0)) }.reduce(0) { $0 | $1.bit }

  private static func choices(named name: String) -> [Choice] {
    if let preset = presets[name] { return preset }
    guard let choice = Choice(rawValue: name) else { fatalError("DESIGN contains an unknown name: \(name)") }
    return [choice]
  }
}
