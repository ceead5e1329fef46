import RaftCluster
import Testing

/// Polls until a condition holds. It counts attempts instead of time, because other suites can delay each of them.
func waitUntil(_ condition: () async throws -> Bool, sourceLocation: SourceLocation = #_sourceLocation) async throws {
  var attempts = 0
  while try await !condition() {
    attempts += 1
    try #require(attempts < 6000, "the awaited state did not occur", sourceLocation: sourceLocation)
    try await Task.sleep(for: .milliseconds(10))
  }
}

/// Waits until all of these nodes follow one of them, and returns that one.
func awaitLeader<Machine>(among nodes: [RaftNode<Machine>]) async throws -> RaftNode<Machine> {
  var leaderNode: RaftNode<Machine>?
  try await waitUntil {
    leaderNode = nodes.first { node in nodes.allSatisfy { $0.status.leadership.leader == node.status.id } }
    return leaderNode != nil
  }
  return try #require(leaderNode)
}
