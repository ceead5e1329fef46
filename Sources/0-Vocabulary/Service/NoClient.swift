/// The client of a server without a service: there is none.
public enum NoClient: ServiceClient {
  /// There is no client to call.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] { switch self {} }

  /// There is no client to respond to.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] { switch self {} }

  /// There is no client, so it has no timer.
  public mutating func retryTimerFired() -> [ClientEffect] { switch self {} }
}
