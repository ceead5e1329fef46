/// Settings for the service and its clients (§8; thesis, chapter 6).
public struct ServiceSettings: Hashable, Sendable {
  /// The session limits. When this server is the leader, it writes them into each entry that opens a session.
  public var sessions: SessionLimits
  /// The maximum number of pending requests per server.
  public var pendingRequests: Int
  /// The client's timeout for the first attempt. It doubles with each retry, up to `maxRetryTimeout`.
  public var retry: ClosedRange<Duration>
  /// The upper limit of the client's timeout.
  public var maxRetryTimeout: Duration
  /// The maximum number of times that a client sends a request, or nil to retry forever.
  public var attempts: Int?

  /// Creates service settings. By default a server allows 1,000 pending requests, and clients retry forever.
  public init(
    sessions: SessionLimits = SessionLimits(), pendingRequests: Int = 1000,
    retry: ClosedRange<Duration> = .milliseconds(100) ... .milliseconds(200), maxRetryTimeout: Duration = .seconds(1),
    attempts: Int? = nil
  ) {
    self.sessions = sessions
    self.pendingRequests = pendingRequests
    self.retry = retry
    self.maxRetryTimeout = maxRetryTimeout
    self.attempts = attempts
  }
}
