import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// The log of S1, the leader of term 3, and the entries of term 2 that conflict with it after index 2.
private struct TestLogs {
  var leader = entries([1, 1, 3, 3, 3, 3, 3])
  var conflicting = entries([2, 2, 2, 2], after: 2)

  init(withConfigurations: Bool) {
    leader[4] = Entry(term: 3, .command([]))
    guard withConfigurations else { return }
    leader[0] = Entry(term: 1, .configuration(voters([1, 2, 3])))
    leader[1] = Entry(term: 1, .configuration(voters([1, 2, 3, 4])))
    // In some designs, a leader's first entry repeats the configuration.
    leader[2] = Entry(term: 3, .configuration(voters([1, 2, 3, 4])))
    leader[3] = Entry(term: 3, .configuration(joint([1, 2, 3, 4], [1, 2, 4])))
    leader[5] = Entry(term: 3, .configuration(voters([1, 2, 4])))
    conflicting[0] = Entry(term: 2, .configuration(joint([1, 2, 3, 4], [2, 3])))
    conflicting[3] = Entry(term: 2, .configuration(voters([2, 3])))
  }

  /// The logs that a follower may have, each with the number of entries that it shares with the leader.
  var followers: [(log: [Entry], shared: Int)] {
    let prefixes = [2, 4, 7].map { count in (log: Array(leader.prefix(count)), shared: count) }
    let divergent = [1, 4].map { count in (log: Array(leader[..<2] + conflicting[..<count]), shared: 2) }
    return prefixes + divergent
  }

  /// Returns the leader's AppendEntries with the entry `leader[offset]`.
  func request(_ offset: Int, committed: Int) -> Message {
    let previous = at(leader[offset - 1].term, Index(UInt64(offset)))
    let commitIndex = Index(UInt64(min(committed, offset + 1)))
    return .appendEntries(
      AppendEntries(term: 3, previous: previous, entries: [leader[offset]], commitIndex: commitIndex))
  }
}

/// Generated cases for a follower, S2. The test acts as the leader, S1, and uses S3 to produce its snapshots.
extension Scenarios where Server: CompactedLog {
  /// Every snapshot and request arrives twice at a follower whose log is short, long or conflicting, compacted or not,
  /// and which may have just restarted.
  package func everyFollowerState(withConfigurations: Bool) {
    let logs = TestLogs(withConfigurations: withConfigurations)
    lab.examine(servers: withConfigurations ? 4 : 3, voters: [1, 2, 3], absent: [1, 4], settings: manualSnapshots) {
      cluster in
      let snapshots = try [2, 4, 5].flatMap { count in
        try cluster.send(Array(logs.leader[..<count]), committed: Index(UInt64(count)), to: 3)
        try cluster.compact(3)
        return try cluster.chunks(of: 3, in: 3, size: .max)
      }
      let inputs = snapshots + [2, 3, 4, 6].map { logs.request($0, committed: 5) }

      // This follower has already installed a snapshot in the leader's term.
      try cluster.checkSafetyOnCopy { cluster in
        try cluster.inject(snapshots[0], from: 1, to: 2)
        try cluster.deliverTwice(eachOf: inputs, logs)
        for offset in 2..<7 { try cluster.inject(logs.request(offset, committed: 2), from: 1, to: 2) }
        try cluster.deliverTwice(eachOf: snapshots, logs)
      }

      for (log, shared) in logs.followers {
        for (compacts, restarts) in [(false, false), (false, true), (true, false), (true, true)] {
          try cluster.checkSafetyOnCopy { cluster in
            try cluster.prepareFollower(log, committed: min(shared, 4), compacts: compacts, restarts: restarts)
            try cluster.deliverTwice(eachOf: inputs, logs)
          }
        }
      }
    }
  }

  /// A snapshot without data replaces the state like any other.
  package func emptySnapshot() {
    lab.examine(servers: 1) { _ in
      let empty = snapshot([])
      var server = try lab.start(2, in: voters([1, 2, 3])).server
      let request = AppendEntries(term: 1, previous: .origin, entries: entries([1]), commitIndex: 1)
      _ = server.receive(.appendEntries(request), from: 1)
      let effects = server.receive(.installSnapshot(chunk(0..<0, of: empty)), from: 1)
      try require(server.base == empty.last, .progress(.installation), "Expected S2 to install an empty snapshot.")
      try require(
        effects.contains(.restore(empty)) && server.persistent.snapshot == empty, .safety(.installation),
        """
        S2 applied one entry, and then installed a snapshot through 1.5 whose data is empty. Expected it to save and \
        restore that snapshot, but it did not. The empty state may differ from the one that S2 has.
        """)

      let nextRequest = AppendEntries(term: 3, previous: empty.last, entries: entries([3], after: 5), commitIndex: 5)
      _ = server.receive(.appendEntries(nextRequest), from: 1)
      let last = server.status.last
      for lateSnapshot in [empty, snapshot([], through: at(1, 3))] {
        _ = server.receive(.installSnapshot(chunk(0..<0, of: lateSnapshot)), from: 1)
        try require(
          server.status.last == last, .safety(.durability),
          """
          S2 acknowledged its log through \(last), and then received a delayed snapshot through \(lateSnapshot.last) \
          whose data is empty. Expected it to keep its log, but the log ends at \(server.status.last).
          """)
      }
    }
  }
}

extension CheckedCluster where Server: CompactedLog {
  /// Gives S2 a log, and a vote for S1 in term 3.
  fileprivate mutating func prepareFollower(_ log: [Entry], committed: Int, compacts: Bool, restarts: Bool) throws {
    let commitIndex = Index(UInt64(committed))
    let oldTermCount = log.prefix { $0.term < 3 }.count
    try send(Array(log[..<oldTermCount]), committed: commitIndex, to: 2)
    try endStickiness()
    try inject(voteRequest(term: 3, last: at(1, 2)), from: 1, to: 2)
    try send(Array(log[oldTermCount...]), after: at(1, 2), committed: commitIndex, to: 2)
    if compacts { try compact(2) }
    if restarts { try restart(2) }
  }

  /// In a copy of the cluster for each message, delivers it to S2 before and after the rest of the leader's log. S2
  /// then compacts its log and restarts.
  fileprivate mutating func deliverTwice(eachOf messages: [Message], _ logs: TestLogs) throws {
    let remainingRequests = (2..<7).map { logs.request($0, committed: 4) }
    for message in messages where !isForeign(message, from: 1, to: 2) {
      try checkSafetyOnCopy { cluster in
        for message in [message] + remainingRequests + [message] { try cluster.inject(message, from: 1, to: 2) }
        try cluster.compact(2)
        try cluster.restart(2)
      }
    }
  }
}
