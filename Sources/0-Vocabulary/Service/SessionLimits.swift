/// Limits on the lifetime, number and size of client sessions (thesis §6.3).
///
/// These limits determine which commands are executed, so all servers must agree on them. A server therefore never
/// applies its local settings directly. Instead, the leader writes its limits into each entry that opens a session, and
/// from that entry on they apply to all sessions on every server. An operator can change the limits with a rolling
/// restart.
public struct SessionLimits: Hashable, Sendable {
  /// The valid range of `lifetime`, from zero to about a thousand years.
  public static let allowedLifetimes = Duration.zero ... .seconds(Int64(1) << 35)

  /// How long a session lives after its last command, measured in whole milliseconds by the timestamps in the log.
  public let lifetime: Duration
  /// The maximum number of sessions. Opening one more evicts the least recently used session.
  public let count: Int
  /// The maximum size, in bytes, of a result that a session caches.
  ///
  /// A larger result is sent to the client once and not cached. If that response is lost and the client retries, every
  /// server responds with `resultNotKept`. Cached results therefore take at most `count * resultSize` bytes.
  public let resultSize: Int

  /// Creates session limits. The defaults are a lifetime of one hour, 1,000 sessions, and results of up to 64 KiB.
  ///
  /// - Precondition: `lifetime` is in `allowedLifetimes`, `count` is at least 1, and `resultSize` is not negative.
  public init(lifetime: Duration = .seconds(3600), count: Int = 1000, resultSize: Int = 1 << 16) {
    precondition(Self.allowedLifetimes.contains(lifetime), "the session lifetime \(lifetime) is out of range")
    precondition(count >= 1, "the maximum number of sessions must be at least 1, not \(count)")
    precondition(resultSize >= 0, "the maximum result size must not be negative, but is \(resultSize)")
    self.lifetime = lifetime
    self.count = count
    self.resultSize = resultSize
  }
}
