/// The service and its clients (§8; thesis, chapter 6).
public struct ServiceSettings: Hashable, Sendable {
  /// The limits that this server writes into the entries that open sessions, while it leads.
  public var sessions: SessionLimits
  /// The maximum number of requests that are pending at one server.
  public var pendingRequests: Int
  /// How long a client waits for the first response. The time doubles with each further attempt, up to `longestRetry`.
  public var retry: ClosedRange<Duration>
  /// The longest time that a client waits for a response.
  public var longestRetry: Duration
  /// How many times a client sends a request before it gives up. Nil: it never gives up.
  public var attempts: Int?

  /// A thousand pending requests at a server, and clients that do not give up.
  public init(
    sessions: SessionLimits = SessionLimits(), pendingRequests: Int = 1000,
    retry: ClosedRange<Duration> = .milliseconds(100) ... .milliseconds(200), longestRetry: Duration = .seconds(1),
    attempts: Int? = nil
  ) {
    self.sessions = sessions
    self.pendingRequests = pendingRequests
    self.retry = retry
    self.longestRetry = longestRetry
    self.attempts = attempts
  }
}
