import Vocabulary

/// A client of the service. It sends the user's calls to the cluster and retries each until it has an outcome (§8,
/// thesis §6.2 and §6.3). The design is up to you.
///
/// The client opens a session on its first call and makes one call at a time. Every request, including a request to
/// open a session, has a higher number than the previous one. A retry resends the same request with the same number.
public struct Client: ServiceClient {
  /// The members of the cluster, taken from the newest configuration that any response has listed. A response with an
  /// empty list of members is ignored for this purpose.
  public var members: ServerSet { [] }

  /// Creates a client for the cluster that consists of `servers`.
  public init(of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {}

  /// Submits a command on behalf of the user. If another call is in progress, this call is queued.
  ///
  /// The client sends the request to the presumed leader: the server whose response most recently ended a request, or
  /// that was named in a redirect. If it knows no leader, it tries the members in any order, and then former members.
  /// After trying each server once, it waits for the retry timer before it starts another round. If a member has
  /// responded, one former member per round is enough.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] { [] }

  /// Handles a server's response.
  ///
  /// A response to an earlier request only updates the members. If a server other than the last one contacted responds
  /// to the current request, its response can still end the request, and that server becomes the presumed leader. Its
  /// redirect or `.busy` only updates the members. You may, but need not, treat `.busy` from the last server contacted
  /// as identifying the leader.
  ///
  /// The outcome is `.unknown` if the command may have been executed but its result is unavailable, because the session
  /// has expired or the result was not cached. If the last server contacted redirects the client, the client tries the
  /// next server immediately. After `.busy` it waits for the retry timer and then, if it knows the leader, sends the
  /// request to the leader again. It should try another server if the leader stays busy, but that is not graded.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] { [] }

  /// Handles the expiry of the retry timer. The timer is armed with `settings.retry` when a request is first sent, and
  /// is canceled when no call is in progress.
  ///
  /// Each time the timer expires, both bounds of its range double. The upper bound is capped at `maxRetryTimeout`, and
  /// the lower bound at half of that. The client gives up after `settings.attempts` attempts. The outcome is then
  /// `.refused` if the command was never sent, and `.unknown` otherwise. Every send counts as an attempt, and each
  /// request has its own count. If the last attempt gets a redirect or `.busy`, you may give up at once or when the
  /// timer expires.
  public mutating func retryTimerFired() -> [ClientEffect] { [] }
}
