/// The `Client` type of a server that offers no service. It has no values, so its methods can never be called.
public enum NoClient: ServiceClient {
  /// Unreachable; required by `ServiceClient`.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] { switch self {} }

  /// Unreachable; required by `ServiceClient`.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] { switch self {} }

  /// Unreachable; required by `ServiceClient`.
  public mutating func retryTimerFired() -> [ClientEffect] { switch self {} }
}
