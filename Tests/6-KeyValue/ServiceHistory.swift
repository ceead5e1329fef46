import Checkers
import KeyValue
import LabSuite
import Simulator
import StoreHistory
import Vocabulary

/// A leader's log, with a snapshot after each request. The requests add and remove keys and sessions, advance the log
/// time, and change the session limits.
struct ServiceHistory {
  private var leader: SoleServer<Submitted<StoreServer>>
  private var snapshots: [Snapshot] = []
  private var log: [Entry] = []

  init() throws {
    leader = try SoleServer(SessionLimits(lifetime: .milliseconds(300), count: 2))
    let first = try openSession()
    let second = try openSession()
    send(leader.request(.put("a", [1]), in: second))
    let append = leader.request(.append("b", []), in: first)
    for _ in 1...2 { send(append) }

    // The third session evicts the second one.
    let third = try openSession()
    send(leader.request(.put("a", [2]), in: second))
    send(leader.request(.delete("a"), in: third))

    try leader.restart(with: SessionLimits(lifetime: .milliseconds(500), count: 3, resultSize: 0))
    let fourth = try openSession()
    send(leader.request(.delete("b"), in: fourth))

    // The first session expires.
    leader.wait(heartbeats: 5)
    for session in [first, third] { send(leader.request(.append("a", [3]), in: session)) }
    log = leader.service.persistent.entries
  }

  /// Every pair of an earlier and a later snapshot, as indexes into `snapshots`.
  var pairs: [(Int, Int)] { snapshots.indices.flatMap { later in (0..<later).map { ($0, later) } } }

  /// Has a follower apply the log up to one snapshot and then install a later one. Checks that it has the leader's
  /// state at that snapshot and at every later one.
  func expectSameStates(applying applied: Int, installing installed: Int) throws {
    var follower = try lab.start(2, in: .none).server
    let term = leader.service.status.term
    let snapshot = snapshots[installed]
    func replicate(after previous: LogPosition, through last: LogPosition) {
      let entries = Array(log[previous.index.intValue..<last.index.intValue])
      let request = AppendEntries(term: term, previous: previous, entries: entries, commitIndex: last.index)
      _ = follower.receive(.appendEntries(request), from: 1)
    }

    replicate(after: .origin, through: snapshots[applied].last)
    let chunk = InstallSnapshot(term: term, snapshot: snapshot.metadata, offset: 0, data: snapshot.data, isLast: true)
    _ = follower.receive(.installSnapshot(chunk), from: 1)

    for expected in snapshots[installed...] {
      replicate(after: snapshot.last, through: expected.last)
      guard let (last, data) = follower.stateMachineSnapshot, last == expected.last.index else {
        throw Violation(.progress(.serviceSnapshot), "Expected S2 to reach \(expected.last), but it did not.")
      }
      // The same bytes in another order may encode the same state.
      try require(
        data == expected.data || data.sorted() == expected.data.sorted(), .safety(.serviceSnapshot),
        """
        S2 applied the log through index \(snapshots[applied].last.index), and then installed a snapshot through index \
        \(snapshot.last.index). Expected it to have its leader's state at index \(last), but \
        \(difference(of: data, from: expected.data)).
        """,
        advice: "A snapshot replaces the keys, the sessions, their limits and the log time. Nothing older may remain.")
    }
  }

  /// Describes the first difference between two snapshots.
  private func difference(of found: [UInt8], from expected: [UInt8]) -> String {
    let decode = Wording().forStore.decoder.state
    guard let found = decode(found), let expected = decode(expected),
      let (name, followerValue, leaderValue) = found.firstDifference(from: expected)
    else { return "their snapshots differ" }
    return "\(name) is \(followerValue) instead of \(leaderValue)"
  }

  private mutating func openSession() throws -> Request.Session {
    defer { takeSnapshot() }
    return try leader.openSession()
  }

  private mutating func send(_ request: Request) {
    _ = leader.answer(to: request)
    takeSnapshot()
  }

  private mutating func takeSnapshot() {
    leader.wait(heartbeats: 1)
    let last = leader.service.status.last
    guard let (index, data) = leader.service.stateMachineSnapshot, index == last.index else { return }
    snapshots.append(Snapshot(SnapshotMetadata(last: last, configuration: Configuration(voters: [1])), data: data))
  }
}
