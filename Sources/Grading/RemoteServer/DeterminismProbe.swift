import ServerHost

/// A completed call and its response, kept so that the call can be replayed later from the same state.
///
/// Servers and clients are values, so the replay must return the same bytes regardless of what happened in between. A
/// different response reveals a dependency on global state, a clock or randomness. Only a sample of calls is replayed,
/// and the untrusted process executes the replay, so this detects mistakes but does not prove determinism.
struct DeterminismProbe: Sendable {
  let call: any HostCall
  let answer: [UInt8]
  /// The server or client as it was before the call, retained for the replay; nil if the call creates one.
  var origin: RemoteHandle?
}

/// Selects the calls of a run to replay, and queues them.
struct DeterminismProbeQueue: Sendable {
  /// The length of the queue. Delaying a replay gives any global state time to change.
  private static let most = 4

  private(set) var waiting: [DeterminismProbe] = []
  private var events = 0

  /// Counts an event, and returns whether to replay it. One in 4 of the first 64 events is replayed, because a run may
  /// be short, and one in 16 after that.
  mutating func isDue() -> Bool {
    defer { events += 1 }
    return events % (events < 64 ? 4 : 16) == 0
  }

  /// Enqueues a probe. If the queue overflows, removes and returns the oldest one, which is now due for replay.
  mutating func exchange(_ rehearsal: DeterminismProbe) -> DeterminismProbe? {
    waiting.append(rehearsal)
    return waiting.count > Self.most ? waiting.removeFirst() : nil
  }
}
