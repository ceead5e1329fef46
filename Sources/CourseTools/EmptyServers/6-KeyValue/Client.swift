import Vocabulary

/// A client of the service: it sends a user's calls, and retries until it knows the outcome (§8, thesis §6.2 and §6.3).
/// How it does so is yours to design.
///
/// It opens a session with its first call, and makes one call at a time. Each request has a higher number than the one
/// before, also that which opens a session. A retry is the same request, with the same number.
public struct Client: ServiceClient {
  /// The members of the cluster, as far as the client knows: those of the newest configuration in a response. One
  /// without members says nothing.
  public var members: ServerSet { [] }

  /// A client of the service on these servers.
  public init(of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {}

  /// Calls the service for the user. A call that is made while another one is open waits for its turn.
  ///
  /// The client asks the leader, which is the server that answered last or that was named last. Otherwise it asks the
  /// members in ascending order, and former members when all of these were tried. It tries each server once, and then
  /// waits for its timer before it begins anew.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] { [] }

  /// Handles a server's response. Of a response to an earlier request only the members count. Of a server that was not
  /// asked last the outcome counts, too, and nothing else.
  ///
  /// The outcome of a call is `.unknown` if the command may have been executed and its result is lost: the session has
  /// expired, or the result was not kept. If the server that was asked last redirects the client, the next server is
  /// asked at once. After `.busy` the client waits for its timer. If it knows the leader, it asks that server again.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] { [] }

  /// Handles the timeout of the retry timer, which runs for `settings.retry` when a request is sent for the first time,
  /// and is stopped when no call is open.
  ///
  /// With each retry both ends of the range double: the upper one up to `longestRetry`, the lower one up to half of it.
  /// After as many attempts as `settings.attempts` allows the client gives the call up. If its command was never sent,
  /// the outcome is `.refused`.
  public mutating func retryTimerFired() -> [ClientEffect] { [] }
}
