/// Election and heartbeat timing (§5.2, §5.6).
public struct ElectionSettings: Hashable, Sendable {
  /// How long a server waits without hearing from a leader or granting a vote before it starts an election.
  ///
  /// The host picks a new random duration from this range each time the timer is armed (§5.2 suggests 150–300 ms).
  public var timeout: ClosedRange<Duration>
  /// The time between a leader's heartbeats. It must be shorter than the minimum election timeout, or followers will
  /// start elections while the leader is healthy.
  public var heartbeatInterval: Duration

  /// Creates election settings. The defaults are the paper's timeout of 150–300 ms and a heartbeat every 50 ms.
  public init(
    timeout: ClosedRange<Duration> = .milliseconds(150) ... .milliseconds(300),
    heartbeatInterval: Duration = .milliseconds(50)
  ) {
    self.timeout = timeout
    self.heartbeatInterval = heartbeatInterval
  }

  /// The minimum election timeout. No follower times out sooner (§6).
  public var minimumTimeout: Duration { timeout.lowerBound }
}
