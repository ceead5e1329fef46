/// How long sessions last, how many there are, and how much each of them keeps (thesis §6.3).
///
/// The limits decide which commands are executed, so they must be the same on all servers. No server applies the limits
/// of its own settings: a leader writes its limits into each entry that opens a session, and from that entry on they
/// hold on every server, for all sessions. So an operator can change them by restarting the servers one after the
/// other.
public struct SessionLimits: Hashable, Sendable {
  /// The lifetimes that a session can have: up to some thousand years.
  public static let allowedLifetimes = Duration.zero ... .seconds(Int64(1) << 35)

  /// How long a session lasts after its last command, by the time in the log. It counts in whole milliseconds.
  public let lifetime: Duration
  /// The maximum number of sessions. A further one replaces the least recently used session.
  public let count: Int
  /// The maximum size, in bytes, of a result that a session keeps.
  ///
  /// A larger result is sent to the client once and is not kept. If the client does not receive it and retries, the
  /// answer is `resultNotKept`, on every server. So the kept results have at most `count * resultSize` bytes together.
  public let resultSize: Int

  /// Limits for sessions: an hour, a thousand sessions, and results of 64 KiB, unless told otherwise.
  ///
  /// - Precondition: the lifetime is one of `allowedLifetimes`, `count` is 1 or more, and `resultSize` is 0 or more.
  public init(lifetime: Duration = .seconds(3600), count: Int = 1000, resultSize: Int = 1 << 16) {
    precondition(Self.allowedLifetimes.contains(lifetime), "the session lifetime \(lifetime) is out of range")
    precondition(count >= 1, "the maximum number of sessions must be at least 1, not \(count)")
    precondition(resultSize >= 0, "the maximum result size must not be negative, but is \(resultSize)")
    self.lifetime = lifetime
    self.count = count
    self.resultSize = resultSize
  }
}
