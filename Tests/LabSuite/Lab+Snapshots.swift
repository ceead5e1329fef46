import Checkers
import Vocabulary

extension Lab {
  /// Fails if a server keeps a partial snapshot after a new leader takes over.
  ///
  /// Two copies of the server receive chunks that differ only in content, and must end up equal. This still allows a
  /// server to keep statistics about the chunks that it receives.
  public func expectDiscardsPartialSnapshot(_ newServer: Server, _ id: ServerID) throws {
    let last = LogPosition(term: 1, index: 9)
    let metadata = SnapshotMetadata(last: last, configuration: Configuration(voters: [1, 2, 3]))
    let heartbeat = AppendEntries(term: 2, previous: .origin, commitIndex: .zero)
    let servers = [UInt8(1), 2].map { byte in
      var server = newServer
      let chunk = InstallSnapshot(term: 1, snapshot: metadata, offset: 0, data: [byte], isLast: false)
      _ = server.receive(.installSnapshot(chunk), from: 2)
      _ = server.receive(.appendEntries(heartbeat), from: 3)
      return server
    }
    try require(
      servers[0].status.role == .follower(of: 3), .progress(.termRule),
      """
      \(id) received a heartbeat from S3, the leader of term 2. Expected it to follow S3, but it is \
      \(servers[0].status.role).
      """)
    try require(
      servers[0] == servers[1], .convention(.installation),
      """
      \(id) received part of a snapshot from the leader of term 1, and then a heartbeat from the leader of term 2. \
      Expected it to discard the partial snapshot, but its state still depends on that data.
      """)
  }
}
