import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// `Progress` alone: what a leader knows of one follower. The leader's log has the terms 1, 1, 2, 2, 2.
@Suite("Followers")
struct Followers {
  private let log = Log(entries([1, 1, 2, 2, 2]))
  private let settings = ReplicationSettings(batch: ReplicationSettings.Batch(entries: 2), window: 2)

  /// A follower's progress, and the numbers of the requests to it.
  private struct Leader {
    var progress: Progress
    var next: RequestNumber
    let log: Log
    var settings: ReplicationSettings

    init(_ log: Log, after last: LogPosition, _ settings: ReplicationSettings, next: RequestNumber = .zero) {
      self.log = log
      self.settings = settings
      self.next = next
      progress = Progress(of: 2, after: last, next: next)
    }

    /// The next request that is due.
    mutating func send(_ log: Log? = nil) -> AppendEntries? {
      let request = progress.nextRequest(in: 3, number: next, of: log ?? self.log, settings)
      if request != nil { next = next.next }
      return request
    }

    /// A heartbeat.
    mutating func heartbeat() -> AppendEntries {
      defer { next = next.next }
      return progress.heartbeat(in: 3, number: next, of: log)
    }

    mutating func receive(_ outcome: AppendEntries.Reply.Outcome, to number: RequestNumber) {
      progress.receive(AppendEntries.Reply(term: 3, number: number, outcome: outcome), log, next: next)
    }
  }

  private func expect(_ leader: Leader, match: Index, next: Index, _ story: String) throws {
    let progress = leader.progress
    try require(
      progress.matchIndex == match && progress.nextIndex == next, .progress,
      """
      \(story): expected matchIndex \(match) and nextIndex \(next), got \(progress.matchIndex) and \
      \(progress.nextIndex).
      """)
  }

  private func expect(
    _ request: AppendEntries?, carries indexes: [Index], after previous: LogPosition, _ story: String
  ) throws {
    guard let request else { throw Violation(.replication, "\(story): nothing is sent.") }
    let areOthers = request.previous == previous && request.entries.count == indexes.count
    try require(
      request.entries == indexes.map { log[$0] } && request.previous == previous, .progress,
      """
      \(story): expected a request with the entries \(indexes) after \(previous), got \
      \(request)\(areOthers ? ", with other entries" : "").
      """,
      advice: "Where does a request begin, by nextIndex, and which entries may it carry at this moment?")
  }

  private func expectNothing(_ request: AppendEntries?, _ property: Property, _ story: String) throws {
    try require(request == nil, property, "\(story): nothing should be sent, and \(request.map { "\($0)" } ?? "") is.")
  }

  // MARK: Sending

  @Test("Thesis §10.2.2: entries are sent without waiting for replies, up to the window", .graded("§5.3"))
  func streams() {
    lab.inspect {
      var leader = Leader(log, after: at(1, 2), settings)
      try expect(leader, match: 0, next: 3, "A leader is elected when its log ends at index 2")
      try expect(leader.send(), carries: [3, 4], after: at(1, 2), "Three entries can be sent")
      try expect(leader, match: 0, next: 5, "A request with the entries 3 and 4 was sent")
      try expect(leader.send(), carries: [5], after: at(2, 4), "One entry can be sent")
      try expectNothing(leader.send(), .cost, "All entries were sent")

      var longer = log
      for entry in entries([2, 2, 2], after: 5) { longer.append(entry) }
      try expectNothing(leader.send(longer), .cost, "Two requests are unacknowledged, as many as the window allows")
    }
  }

  @Test(
    "Figure 2, AppendEntries: a request has the leader's term, its number and the commit index", .graded("Figure 2"))
  func fields() {
    lab.inspect {
      var committed = log
      var effects = Effects()
      committed.commit(through: 4, into: &effects)
      var leader = Leader(committed, after: at(1, 2), settings, next: 7)
      for number in noted([7, 8, 9] as [RequestNumber]) {
        let request = number == 9 ? leader.heartbeat() : leader.send()
        try require(
          request?.term == 3, request == nil ? .replication : .currentTerm,
          "Expected a request of term 3, got \(request.map { "one of term \($0.term)" } ?? "none").",
          advice: "Is a request created, and which term does it take?")
        try require(
          request?.commitIndex == 4, .replication,
          """
          The leader has committed index 4: expected that commit index in its request, got \
          \(request?.commitIndex ?? 0).
          """)
        try require(
          request?.number == number, .requestNumbers,
          "The request should have number \(number), and has \(request.map { "\($0.number)" } ?? "none").")
      }
    }
  }

  @Test("§5.2: a heartbeat asks for the position before nextIndex, and carries no entries", .graded("§5.2, §5.3"))
  func heartbeats() {
    lab.inspect {
      var leader = Leader(log, after: .origin, settings)
      try expect(leader.heartbeat(), carries: [], after: .origin, "Nothing was sent")
      _ = leader.send()
      try expect(leader.heartbeat(), carries: [], after: at(1, 2), "The entries 1 and 2 were sent")
      try expect(leader, match: 0, next: 3, "After a heartbeat")
    }
  }

  @Test("§7: of entries that the log no longer holds nothing is sent", .graded("§7"))
  func compacted() {
    lab.inspect {
      let compacted = Log(entries([2, 2], after: 3), after: at(2, 3))
      var leader = Leader(compacted, after: at(1, 1), settings)
      try expectNothing(leader.send(), .progress, "nextIndex is 2, and the log begins after index 3")
      let heartbeat = leader.heartbeat()
      try require(
        heartbeat.previous == at(2, 3), .progress,
        """
        nextIndex is 2, and the log begins after 2.3: a heartbeat should ask for 2.3, and asks for \
        \(heartbeat.previous).
        """,
        advice: "Which is the earliest position whose term the log still knows?")
      try require(heartbeat.entries.isEmpty, .cost, "Expected no entry in a heartbeat, got \(heartbeat.entries.count).")
      var next = Leader(compacted, after: at(2, 3), settings)
      try require(
        next.send()?.entries == compacted.entries, .replication,
        "nextIndex is the first index of the log: its entries should be sent, and are not.")
    }
  }

  // MARK: Matching

  @Test("Figure 2, Leaders: a matching reply raises matchIndex, and makes room in the window", .graded("§5.3"))
  func acknowledges() {
    lab.inspect {
      var leader = Leader(log, after: at(1, 2), settings)
      var longer = log
      for entry in entries([2, 2, 2], after: 5) { longer.append(entry) }
      for _ in 1...2 { _ = leader.send() }
      leader.receive(.matched(through: 4), to: 0)
      try expect(leader, match: 4, next: 6, "The first of two requests is acknowledged")
      let request = leader.send(longer)
      try require(
        request?.entries.count == 2 && request?.previous == at(2, 5), .replication,
        """
        The first of two requests is acknowledged, and three entries can be sent: expected two of them after 2.5, got \
        \(request.map { "\($0)" } ?? "nothing").
        """)
      try expectNothing(
        leader.send(longer), .cost, "One of two requests is acknowledged and one more was sent: the window is full")
    }
  }

  @Test("Thesis §10.2.2: a reply acknowledges all requests up to its index", .graded("§5.3"))
  func acknowledgesEarlier() {
    lab.inspect {
      let narrow = ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 2)
      var leader = Leader(log, after: .origin, narrow)
      for _ in 1...2 { _ = leader.send() }
      leader.receive(.matched(through: 2), to: 1)
      try expect(leader, match: 2, next: 3, "The second of two requests is acknowledged, and so are both")
      for index in [3, 4] as [Index] {
        let previous = index.advanced(by: -1)
        try expect(
          leader.send(), carries: [index], after: at(log.term(at: previous) ?? 0, previous),
          "No request is unacknowledged, and the window is two requests")
      }
    }
  }

  @Test("Figure 2, State: matchIndex and nextIndex never decrease for a reply that is late", .graded("§5.3"))
  func order() {
    lab.inspect {
      var leader = Leader(log, after: .origin, settings)
      for _ in 1...2 { _ = leader.send() }
      leader.receive(.matched(through: 4), to: 1)
      leader.receive(.matched(through: 2), to: 0)
      try expect(leader, match: 4, next: 5, "Index 4 is acknowledged, and then, late, index 2")
      leader.receive(.matched(through: 4), to: 1)
      try expect(leader, match: 4, next: 5, "Index 4 is acknowledged a second time")
      leader.receive(.conflict(at: at(1, 2), hint: at(1, 1)), to: 1)
      leader.receive(.conflict(at: at(2, 4), hint: at(1, 2)), to: 1)
      try expect(leader, match: 4, next: 5, "Index 4 is acknowledged, and conflicts at 2 and 4 arrive late")
      try expect(leader.send(), carries: [5], after: at(2, 4), "Late conflicts have arrived, and entry 5 can be sent")
    }
  }

  @Test("A reply to a request that was not sent, or that cannot be true, is ignored", .graded("§5.3"))
  func impossible() {
    lab.inspect {
      var leader = Leader(log, after: at(2, 5), settings, next: 4)
      _ = leader.heartbeat()
      leader.receive(.matched(through: 9), to: 4)
      try expect(leader, match: 0, next: 6, "A follower matches index 9, and the leader's log ends at 5")
      let replies: [AppendEntries.Reply.Outcome] = [.matched(through: 5), .conflict(at: at(2, 5), hint: at(1, 1))]
      for reply in noted(replies) {
        for number in noted([5, 9] as [RequestNumber]) {
          leader.receive(reply, to: number)
          try expect(leader, match: 0, next: 6, "\"\(reply)\" replies to request \(number), and 4 was the last one")
        }
        for number in noted([0, 3] as [RequestNumber]) {
          leader.receive(reply, to: number)
          try expect(
            leader, match: 0, next: 6, "\"\(reply)\" replies to request \(number), sent before this follower's first, 4"
          )
        }
      }
      leader.receive(.matched(through: 5), to: 4)
      try expect(leader, match: 5, next: 6, "The request number 4 is acknowledged through index 5")
      _ = leader.heartbeat()
      leader.receive(.conflict(at: .origin, hint: .origin), to: 5)
      try expect(leader, match: 5, next: 6, "A conflict at the origin, which every log contains")
      leader.receive(.refused, to: 5)
      try expect(leader, match: 5, next: 6, "A refusal, which says nothing about the log")
    }
  }

  // MARK: Conflicts

  @Test("§5.3, end: after a conflict the leader asks for an earlier position, without entries", .graded("§5.3"))
  func probes() {
    lab.inspect {
      var leader = Leader(log, after: at(2, 5), settings)
      _ = leader.heartbeat()
      leader.receive(.conflict(at: at(2, 5), hint: at(1, 3)), to: 0)
      try expect(leader, match: 0, next: 3, "A conflict at 2.5, hint 1.3")
      try expect(leader.send(), carries: [], after: at(1, 2), "A conflict was reported")
      try expectNothing(leader.send(), .cost, "The follower was asked for 1.2, and has not replied")
      leader.receive(.matched(through: 1), to: 0)
      try expectNothing(leader.send(), .progress, "The follower was asked for 1.2, and a late reply matches index 1")
      leader.receive(.matched(through: 2), to: 1)
      try expect(leader, match: 2, next: 3, "The probe for 1.2 matches")
      try expect(leader.send(), carries: [3, 4], after: at(1, 2), "The logs match up to index 2")
      try expect(leader, match: 2, next: 5, "The entries 3 and 4 were sent")
      try expect(leader.send(), carries: [5], after: at(2, 4), "One request is unacknowledged, and the window is two")
    }
  }

  @Test("A conflict that is late, duplicate, or impossible does not move nextIndex", .graded("§5.3"))
  func lateConflicts() {
    lab.inspect {
      var leader = Leader(log, after: at(2, 5), settings)
      _ = leader.heartbeat()
      leader.receive(.conflict(at: at(2, 5), hint: at(1, 2)), to: 0)
      try expect(leader, match: 0, next: 3, "A conflict at 2.5, hint 1.2")
      try expect(leader.send(), carries: [], after: at(1, 2), "A conflict was reported")
      leader.receive(.conflict(at: at(2, 5), hint: at(1, 1)), to: 0)
      leader.receive(.conflict(at: at(2, 4), hint: .origin), to: 0)
      leader.receive(.conflict(at: at(2, 3), hint: .origin), to: 0)
      try expect(leader, match: 0, next: 3, "Conflicts at 5, 4 and 3 arrive late")
      try expectNothing(leader.send(), .progress, "The follower was asked for 1.2, and late conflicts arrived")
      leader.receive(.conflict(at: at(1, 2), hint: at(9, 9)), to: 1)
      try expect(leader, match: 0, next: 2, "A conflict at 1.2, with a hint beyond it")
      leader.receive(.conflict(at: at(1, 1), hint: .origin), to: 1)
      try expect(leader, match: 0, next: 1, "A conflict at 1.1")
      leader.receive(.conflict(at: .origin, hint: .origin), to: 1)
      try expect(leader, match: 0, next: 1, "A conflict at the origin, which every log contains")
    }
  }

  // MARK: A follower that lost its disk

  @Test("A follower that lacks what it acknowledged has lost its disk: the leader starts over", .graded("§5.3"))
  func startsOver() {
    lab.inspect {
      var leader = Leader(log, after: at(1, 2), settings)
      for _ in 1...2 { _ = leader.send() }
      leader.receive(.matched(through: 5), to: 1)
      _ = leader.heartbeat()
      // The duplicate says nothing new. Request 2 was sent after index 5 was acknowledged.
      leader.receive(.matched(through: 5), to: 1)
      leader.receive(.conflict(at: at(2, 5), hint: .origin), to: 2)
      try expect(leader, match: 0, next: 1, "Index 5 was acknowledged, and a request sent after that conflicts at 5")
      try expect(leader.send(), carries: [], after: .origin, "The leader starts over")
      for number in noted([0, 1, 2] as [RequestNumber]) {
        leader.receive(.matched(through: 5), to: number)
        leader.receive(.conflict(at: at(1, 2), hint: .origin), to: number)
        try expect(leader, match: 0, next: 1, "A reply to request \(number) is about the log that was lost")
      }
      leader.receive(.matched(through: 0), to: 3)
      try expect(leader.send(), carries: [1, 2], after: .origin, "The empty log matches up to the origin")
      leader.receive(.matched(through: 2), to: 4)
      try expect(leader, match: 2, next: 3, "The follower acknowledges its new entries")
    }
  }

  @Test("An old conflict about an acknowledged entry is no lost disk", .graded("§5.3"))
  func doesNotStartOver() {
    lab.inspect {
      var leader = Leader(log, after: at(1, 2), settings)
      for _ in 1...2 { _ = leader.send() }
      // Request 1 overtook request 0, so it conflicts at 4. Then request 0 is acknowledged.
      leader.receive(.matched(through: 4), to: 0)
      leader.receive(.conflict(at: at(2, 4), hint: at(1, 2)), to: 1)
      try expect(
        leader, match: 4, next: 6, "Index 4 is acknowledged, and a conflict at 4 replies to an earlier request")
    }
  }
}
