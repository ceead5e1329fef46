import Vocabulary

/// A host that runs servers, as far as the conformance suite needs it (`Notes/reference/host.md`).
package protocol RunningHost<Server> {
  associatedtype Server: RaftServer

  /// The server as it is now, or nil while it is down.
  func server(_ id: ServerID) -> Server?

  /// Starts a server that is down, from its disk.
  ///
  /// - Throws: what `boot` throws. The server stays down.
  mutating func start(_ id: ServerID) throws

  /// Crashes a server that runs.
  mutating func crash(_ id: ServerID) throws

  /// Lets the host's time pass, and delivers the events of this time.
  mutating func run(for duration: Duration) throws
}

/// A kind of host that the suite tests.
package protocol HostUnderTest: Sendable {
  /// A new host with servers S1 to S`count`, none of which is started, and empty disks.
  func make<Server: RaftServer>(servers count: Int, of type: Server.Type) throws -> any RunningHost<Server>
}
