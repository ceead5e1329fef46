/// Election and heartbeat timing (§5.2, §5.6).
public struct ElectionSettings: Hashable, Sendable {
  /// How long a server waits for its leader, or for the candidate that has its vote, before it starts an election.
  ///
  /// The host draws a fresh duration from this range whenever the timer is armed (§5.2: 150–300 ms).
  public var timeout: ClosedRange<Duration>
  /// How often a leader sends heartbeats. It must be less than the minimum election timeout; otherwise followers start
  /// elections although the leader is healthy.
  public var heartbeatInterval: Duration

  /// The paper's election timeout, and a heartbeat three times within the minimum of it.
  public init(
    timeout: ClosedRange<Duration> = .milliseconds(150) ... .milliseconds(300),
    heartbeatInterval: Duration = .milliseconds(50)
  ) {
    self.timeout = timeout
    self.heartbeatInterval = heartbeatInterval
  }

  /// The minimum election timeout: no follower starts an election earlier (§6).
  public var minimumTimeout: Duration { timeout.lowerBound }
}
