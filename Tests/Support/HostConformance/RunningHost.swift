import Vocabulary

/// The operations that the conformance rules need from a host, the program that delivers events to servers and performs
/// their effects (`Notes/reference/host.md`).
package protocol RunningHost<Server> {
  associatedtype Server: RaftServer

  /// The server as it is now, or nil while it is down.
  func server(_ id: ServerID) -> Server?

  /// Starts a server that is down, from its disk.
  ///
  /// - Throws: what `boot` throws. The server stays down.
  mutating func start(_ id: ServerID) throws

  /// Crashes a running server.
  mutating func crash(_ id: ServerID) throws

  /// Advances the host's clock, and delivers the events that become due.
  mutating func run(for duration: Duration) throws
}

/// A factory for the hosts under test.
package protocol HostUnderTest: Sendable {
  /// Returns a new host for the servers S1 to S`count`, which are all down and have empty disks.
  func make<Server: RaftServer>(servers count: Int, of type: Server.Type) throws -> any RunningHost<Server>
}
