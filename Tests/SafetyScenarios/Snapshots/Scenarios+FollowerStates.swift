import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// The log of S1, the leader of term 3, and the entries of term 2 that conflict with it after index 2.
private struct Logs {
  var leader = entries([1, 1, 3, 3, 3, 3, 3])
  var conflicting = entries([2, 2, 2, 2], after: 2)

  init(withConfigurations: Bool) {
    leader[4] = Entry(term: 3, .command([]))
    guard withConfigurations else { return }
    leader[0] = Entry(term: 1, .configuration(voters([1, 2, 3])))
    leader[1] = Entry(term: 1, .configuration(voters([1, 2, 3, 4])))
    leader[3] = Entry(term: 3, .configuration(joint([1, 2, 3, 4], [1, 2, 4])))
    leader[5] = Entry(term: 3, .configuration(voters([1, 2, 4])))
    conflicting[0] = Entry(term: 2, .configuration(joint([1, 2, 3, 4], [2, 3])))
    conflicting[3] = Entry(term: 2, .configuration(voters([2, 3])))
  }

  /// The logs that a follower may have, each with the number of entries that it shares with the leader.
  var followers: [(log: [Entry], shared: Int)] {
    [1, 4, 7].map { (Array(leader.prefix($0)), $0) } + [1, 4].map { (Array(leader[..<2] + conflicting[..<$0]), 2) }
  }

  /// Returns the leader's request with the entries at these offsets.
  func request(_ range: Range<Int>, committed: Int) -> Message {
    let previous =
      range.lowerBound == 0 ? .origin : at(leader[range.lowerBound - 1].term, Index(UInt64(range.lowerBound)))
    return .appendEntries(
      AppendEntries(term: 3, previous: previous, entries: Array(leader[range]), commitIndex: Index(UInt64(committed))))
  }
}

/// Generated cases for a follower, S2. The script acts as the leader, S1, and uses S3 to produce its snapshots.
extension Scenarios where Server: CompactedLog {
  /// Every snapshot and request arrives twice at a follower whose log is short, long or conflicting, compacted or not,
  /// and which may have just restarted.
  package func everyFollowerState(withConfigurations: Bool) {
    let logs = Logs(withConfigurations: withConfigurations)
    lab.examine(servers: withConfigurations ? 4 : 3, voters: [1, 2, 3], absent: [1, 4], settings: manualSnapshots) {
      cluster in
      let snapshots = try [2, 4, 5].map { count in
        try cluster.inject(logs.request(0..<count, committed: count), from: 1, to: 3)
        try cluster.compact(3)
        return try cluster.chunks(of: 3, in: 3, size: 20)
      }
      let ranges = [0..<1, 0..<7, 1..<1, 1..<3, 2..<2, 2..<3, 3..<5, 4..<4, 4..<7, 6..<7]
      // Entries may also arrive between the chunks of a snapshot.
      let interleaved = snapshots.flatMap { chunks in
        [1, 7].map { [chunks[0], logs.request(0..<7, committed: $0)] + chunks.dropFirst() }
      }
      let inputs = snapshots + interleaved + ranges.map { [logs.request($0, committed: 5)] }
      // This follower has already installed a snapshot in the leader's term.
      try cluster.explore { cluster in
        for message in snapshots[0] { try cluster.inject(message, from: 1, to: 2) }
        for messages in inputs { try cluster.explore { try $0.deliverTwice(messages, logs) } }
      }
      for (log, shared) in logs.followers {
        for (compacts, restarts) in [(false, false), (false, true), (true, false), (true, true)] {
          try cluster.explore { cluster in
            try cluster.prepareFollower(log, committed: min(shared, 4), compacts: compacts, restarts: restarts)
            for messages in inputs { try cluster.explore { try $0.deliverTwice(messages, logs) } }
          }
        }
      }
    }
  }

  /// A transfer stops after any chunk, the term changes in one of several ways, and a new leader sends the rest.
  package func everyInterruptedTransfer() {
    examineInstallation { cluster, chunks in
      let others = try cluster.chunks(of: 3, in: 2)
      let interruptions: [(inout CheckedCluster<Server>) throws -> Void] = [
        { _ in }, { try $0.campaign(2) }, { try $0.depose(2) }, { try $0.restart(2) },
        { try $0.inject($0.request(of: 2, last: at(1, 5)), from: 3, to: 2) },
        { try $0.inject($0.append([], after: .origin, of: 2), from: 3, to: 2) },
      ]
      for count in 1..<chunks.count {
        try cluster.inject(chunks[count - 1], from: 1, to: 2)
        try cluster.endStickiness()
        for interrupt in interruptions {
          try cluster.explore { cluster in
            try interrupt(&cluster)
            for chunk in others[count...] { try cluster.inject(chunk, from: 3, to: 2) }
            try require(
              cluster.base(2) == .origin, .safety(.installation),
              """
              S2 installed a snapshot from chunks of both S1 and S3. Expected it to keep them apart, because two \
              servers may encode the same state differently.
              """)
          }
        }
      }
    }
  }

  /// One leader sends two snapshots, and each chunk that arrives is from either one.
  package func everyMixOfSnapshots() {
    examineInstallation { cluster, old in
      try cluster.inject(cluster.append(entries([1], after: 5), after: at(1, 5), of: 1, committed: 6), from: 1, to: 3)
      try cluster.compact(3)
      let new = try cluster.chunks(of: 3, in: 1)
      let mixes = zip(old, new).reduce([[Message]()]) { mixes, pair in mixes.flatMap { [$0 + [pair.0], $0 + [pair.1]] }
      }
      for mix in mixes {
        try cluster.explore { cluster in
          for chunk in mix + new + old { try cluster.inject(chunk, from: 1, to: 2) }
        }
      }
    }
  }

  /// A snapshot without data replaces the state like any other.
  package func emptySnapshot() {
    lab.examine(servers: 1) { _ in
      let empty = snapshot([])
      var server = try lab.start(2, in: voters([1, 2, 3])).server
      let request = AppendEntries(term: 3, previous: .origin, entries: entries([1]), commitIndex: 1)
      _ = server.receive(.appendEntries(request), from: 1)
      let effects = server.receive(.installSnapshot(chunk(0..<0, of: empty)), from: 1)
      try require(server.base == empty.last, .progress(.installation), "Expected S2 to install an empty snapshot.")
      try require(
        effects.contains(.restore(empty)) && server.persistent.snapshot == empty, .safety(.installation),
        """
        S2 applied one entry, and then installed a snapshot through 1.5 whose data is empty. Expected it to save and \
        restore that snapshot, but it did not. The empty state may differ from the one that S2 has.
        """)
      let next = AppendEntries(term: 3, previous: empty.last, entries: entries([3], after: 5), commitIndex: 5)
      _ = server.receive(.appendEntries(next), from: 1)
      let last = server.status.last
      for late in [empty, snapshot([], through: at(1, 3))] {
        _ = server.receive(.installSnapshot(chunk(0..<0, of: late)), from: 1)
        try require(
          server.status.last == last, .safety(.durability),
          """
          S2 acknowledged its log through \(last), and then received a delayed snapshot through \(late.last) whose data \
          is empty. Expected it to keep its log, but the log ends at \(server.status.last).
          """)
      }
    }
  }
}

extension CheckedCluster where Server: CompactedLog {
  /// Gives S2 a log, and a vote for S1 in term 3.
  fileprivate mutating func prepareFollower(_ log: [Entry], committed: Int, compacts: Bool, restarts: Bool) throws {
    let (index, term) = (Index(UInt64(committed)), log.last?.term ?? 1)
    if term < 3 { try inject(append(log, after: .origin, of: term, committed: index), from: 1, to: 2) }
    try endStickiness()
    try inject(request(of: 3, last: at(1, 2)), from: 1, to: 2)
    if term == 3 { try inject(append(log, after: .origin, of: term, committed: index), from: 1, to: 2) }
    if compacts { try compact(2) }
    if restarts { try restart(2) }
  }

  /// Delivers messages to S2 before and after the rest of the leader's log. S2 then compacts its log and restarts.
  fileprivate mutating func deliverTwice(_ messages: [Message], _ logs: Logs) throws {
    for message in messages + [logs.request(0..<7, committed: 4)] + messages { try inject(message, from: 1, to: 2) }
    try compact(2)
    try restart(2)
  }
}
