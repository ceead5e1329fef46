import Checkers
import Simulator
import Vocabulary

/// Scenario helpers that drive servers toward a goal, however many messages and heartbeats their design needs.
extension CheckedCluster {
  /// The number of heartbeats without a new entry or acknowledgment after which a helper gives up.
  private static var maxIdleHeartbeats: Int { 30 }

  /// Delivers requests and replies between a leader and some followers, one at a time, until `isReached` is true. Fires
  /// the leader's heartbeat timer whenever none is in flight. Time does not advance.
  ///
  /// - Parameter goal: completes the sentence "Expected …" if the helper gives up, such as "S2 to store index 4".
  /// - Returns: the number of conflicts that the followers reported.
  @discardableResult
  public mutating func replicate(
    from leader: ServerID, to followers: ServerSet, expecting goal: @autoclosure () -> String,
    until isReached: (CheckedCluster) -> Bool
  ) throws -> Int {
    var conflicts = 0
    var idleHeartbeats = 0
    var lastProgress = status(leader)?.followers
    for _ in 1...10_000 {
      if isReached(self) { return conflicts }
      if let next = nextMessage(between: leader, and: followers) {
        let step = try deliver(next.message.kind, from: next.sender, to: next.receiver)
        if case .conflict? = step.appendEntriesReply?.outcome { conflicts += 1 }
        continue
      }
      idleHeartbeats = status(leader)?.followers == lastProgress ? idleHeartbeats + 1 : 0
      lastProgress = status(leader)?.followers
      guard leads(leader), idleHeartbeats < Self.maxIdleHeartbeats else { break }
      try fire(.heartbeat, of: leader)
    }
    let logs = followers.union([leader]).map { "\($0)'s log ends at \(status($0)?.last ?? .origin)" }
    throw Violation(
      .progress(.replication),
      """
      Expected \(goal()), but exchanging messages and heartbeats between \(leader) and \(followers) did not achieve \
      that. \(summary(of: [leader])) with commit index \(commitIndex(leader)), \(logs.joined(separator: ", ")).
      """)
  }

  /// Replicates until the followers have acknowledged the leader's whole log, and no message between them is left.
  ///
  /// - Returns: the number of conflicts that the followers reported.
  @discardableResult
  public mutating func replicate(from leader: ServerID, to followers: ServerSet) throws -> Int {
    try replicate(from: leader, to: followers, expecting: "\(followers) to acknowledge \(leader)'s whole log") {
      cluster in
      let last = cluster.status(leader)?.last.index
      return followers.allSatisfy { cluster.progress(of: $0, at: leader)?.matchIndex == last }
        && cluster.nextMessage(between: leader, and: followers) == nil
    }
  }

  /// Replicates until the leader has committed its whole log.
  public mutating func commitLog(of leader: ServerID, with followers: ServerSet) throws {
    try replicate(from: leader, to: followers)
    try replicate(from: leader, to: followers, expecting: "\(leader) to commit its whole log") {
      $0.commitIndex(leader) == $0.status(leader)?.last.index && $0.nextMessage(between: leader, and: followers) == nil
    }
  }

  /// Replicates until the follower stores the leader's entry at `index`. Its acknowledgment is left in flight.
  public mutating func replicateEntry(_ index: Index, from leader: ServerID, to follower: ServerID) throws {
    try replicate(from: leader, to: [follower], expecting: "\(follower) to store index \(index)") {
      $0.log(follower).starts(with: $0.log(leader).prefix(index.intValue))
    }
  }

  /// Replicates until the leader has sent the follower a snapshot chunk, which is left in flight.
  public mutating func beginSnapshotTransfer(from leader: ServerID, to follower: ServerID) throws {
    try replicate(from: leader, to: [follower], expecting: "\(leader) to send \(follower) its snapshot") {
      $0.inFlight(.installSnapshot).contains { $0.sender == leader && $0.receiver == follower }
    }
  }

  /// Removes all in-flight messages of a kind from one server to another, and returns them, oldest first.
  public mutating func interceptAll(_ kind: Message.Kind, from sender: ServerID, to receiver: ServerID) -> [Envelope] {
    let envelopes = inFlight(kind).filter { $0.sender == sender && $0.receiver == receiver }
    for envelope in envelopes { simulation.world.withhold(envelope) }
    return envelopes
  }

  /// Returns whether the situation that a scenario tests has occurred. Another design may avoid it, and then skips the
  /// rest of the scenario. The reference solution fails instead, so that the test cannot silently stop testing
  /// anything.
  public func reached(_ condition: Bool, _ situation: @autoclosure () -> String) throws -> Bool {
    try conventions.requireIfStrict(condition, .coverage, "Expected \(situation()), but that did not occur.")
    return condition
  }

  /// The oldest AppendEntries or InstallSnapshot from the leader to a follower, or the oldest reply to one.
  private func nextMessage(between leader: ServerID, and followers: ServerSet) -> Envelope? {
    simulation.world.inFlight.first { envelope in
      switch envelope.message {
      case .appendEntries, .installSnapshot: envelope.sender == leader && followers.contains(envelope.receiver)
      case .appendEntriesReply, .installSnapshotReply:
        envelope.receiver == leader && followers.contains(envelope.sender)
      default: false
      }
    }
  }
}

extension CheckedCluster where Server: ReplicatedLog {
  /// Elects a leader whose log ends with one entry from its term: its no-op, or else a command.
  public mutating func startTerm(of leader: ServerID, with voters: ServerSet) throws {
    try elect(leader, with: voters)
    try ensureEntryInTerm()
  }

  /// Like `startTerm`, for a leader whose term may lag behind those of its voters.
  package mutating func winTerm(for leader: ServerID, with voters: ServerSet) throws {
    try require(
      try attemptElections(of: leader, with: voters), .progress(.liveness),
      "Expected \(leader) to win one of four elections with the votes of \(voters), but it did not.")
    try ensureEntryInTerm()
  }

  /// Makes a leader append an entry. A service writes its own entries, so a client asks it for a session instead.
  package mutating func append(_ text: String, at leader: ServerID) throws {
    if Server.holdsStateMachine {
      try send(Request(number: UInt64(coverage.events), .open), from: 7, to: leader)
    } else {
      try accept(command(text), by: leader)
    }
  }

  /// Proposes a command to each leader that has appended no no-op, so that it can commit earlier entries (§5.4.2).
  public mutating func ensureEntryInTerm() throws {
    // `requireIfStrict` fails only the reference solution.
    for leader in leaders where status(leader)?.last.term != status(leader)?.term {
      try conventions.requireIfStrict(
        false, .replication, "Expected \(leader) to append an entry when it was elected, but it appended none.")
      try propose(command("first"), to: leader)
    }
  }
}
