import ServerHost

/// A completed call and its response, kept so that the call can be replayed later from the same state.
///
/// Servers and clients are values, so the replay must return the same bytes regardless of what happened in between. A
/// different response reveals a dependency on global state, a clock or randomness. Only a sample of calls is replayed,
/// and the untrusted process executes the replay, so this detects mistakes but does not prove determinism.
struct DeterminismProbe: Sendable {
  let call: any HostCall
  let response: [UInt8]
  /// The server or client as it was before the call, retained for the replay; nil if the call creates one.
  var origin: RemoteHandle?
}

/// Selects the calls of a run to replay, and queues them.
struct DeterminismProbeQueue: Sendable {
  /// The length of the queue. Delaying a replay gives any global state time to change.
  private static let capacity = 4

  private(set) var pending: [DeterminismProbe] = []
  private var eventCount = 0

  /// Counts an event, and returns whether to replay it. One in 4 of the first 64 events is replayed, because a run may
  /// be short, and one in 16 after that.
  mutating func isDue() -> Bool {
    defer { eventCount += 1 }
    return eventCount % (eventCount < 64 ? 4 : 16) == 0
  }

  /// Enqueues a probe. If the queue overflows, removes and returns the oldest one, which is now due for replay.
  mutating func enqueue(_ probe: DeterminismProbe) -> DeterminismProbe? {
    pending.append(probe)
    return pending.count > Self.capacity ? pending.removeFirst() : nil
  }
}
