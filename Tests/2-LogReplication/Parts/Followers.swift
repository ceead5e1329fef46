import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// Component tests for `Progress`, the leader's state for one follower. The leader is in term 3, and its log has terms
/// [1, 1, 2, 2, 2]. `at(2, 5)` is the log position with term 2 and index 5, written 2.5.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Follower progress")
struct Followers {
  private let log = Log(entries([1, 1, 2, 2, 2]))
  private let settings = ReplicationSettings(batch: ReplicationSettings.Batch(entries: 2), window: 2)

  /// A minimal leader, consisting of one follower's progress and a request counter.
  private struct Leader {
    var progress: Progress
    var nextNumber: RequestNumber
    let log: Log
    var settings: ReplicationSettings
    /// The highest index that the follower has reported as matching. A `matchIndex` beyond it is unsafe.
    var acknowledged = Index.zero

    /// Creates a leader whose log ended at `last` when it was elected, so that nextIndex starts just after that
    /// position.
    init(_ log: Log, after last: LogPosition, _ settings: ReplicationSettings, nextNumber: RequestNumber = .zero) {
      self.log = log
      self.settings = settings
      self.nextNumber = nextNumber
      progress = Progress(of: 2, after: last, next: nextNumber)
    }

    /// Returns the next request to send, if there is one.
    mutating func send(_ log: Log? = nil) -> AppendEntries? {
      let request = progress.nextRequest(in: 3, number: nextNumber, of: log ?? self.log, settings)
      if request != nil { nextNumber = nextNumber.next }
      return request
    }

    /// Sends one request per index as part of a test's setup.
    mutating func sendRequests(endingAt indexes: [Index]) {
      for index in indexes {
        let oldNextIndex = progress.nextIndex
        let request = send()
        checkSetup(
          request?.lastIndex == index && progress.nextIndex == index.next,
          """
          With nextIndex \(oldNextIndex) and a batch limit of \(settings.batch.entries), expected `nextRequest` to \
          return the entries through index \(index) and set nextIndex to \(index.next), but got \
          \(request.map { "\"\($0)\"" } ?? "nil") and nextIndex \(progress.nextIndex).
          """)
      }
    }

    /// Returns a heartbeat with the next request number.
    mutating func heartbeat() -> AppendEntries {
      defer { nextNumber = nextNumber.next }
      return progress.heartbeat(in: 3, number: nextNumber, of: log)
    }

    /// Handles the follower's reply to the request with the given number.
    mutating func receive(_ outcome: AppendEntries.Reply.Outcome, replyingTo number: RequestNumber) {
      if case .matched(let index) = outcome { acknowledged = max(acknowledged, index) }
      progress.receive(AppendEntries.Reply(term: 3, number: number, outcome: outcome), log, next: nextNumber)
    }
  }

  /// Checks the follower's matchIndex and nextIndex. `context` is the first sentence of the failure message.
  private func expectProgress(_ leader: Leader, matchIndex: Index, nextIndex: Index, _ context: String) throws {
    let progress = leader.progress
    let check: Check =
      if progress.matchIndex > max(matchIndex, leader.acknowledged) {
        .safety(.followerProgress)
      } else if progress.matchIndex < matchIndex {
        .progress(.followerProgress)
      } else {
        .convention(.followerProgress)
      }
    try require(
      progress.matchIndex == matchIndex && progress.nextIndex == nextIndex, check,
      """
      \(context). Expected matchIndex \(matchIndex) and nextIndex \(nextIndex), but got \(progress.matchIndex) and \
      \(progress.nextIndex).
      """)
  }

  /// Checks that there is a request, with the entries at `indexes` and the given previous position.
  private func expectRequest(
    _ request: AppendEntries?, carries indexes: [Index], after previous: LogPosition, _ context: String
  ) throws {
    guard let request else {
      throw Violation(
        .progress(.replication),
        "\(context). Expected a request with entries \(indexes) after \(previous), but got nil.")
    }
    let entriesAfterPrevious = log.entries.dropFirst(Int(clamping: request.previous.index.number))
    let differsOnlyInEntries = request.previous == previous && request.entries.count == indexes.count
    let check: Check =
      if !entriesAfterPrevious.starts(with: request.entries) {
        .safety(.followerProgress)
      } else if request.entries.isEmpty && !indexes.isEmpty {
        .progress(.followerProgress)
      } else {
        .convention(.followerProgress)
      }
    try require(
      request.entries == indexes.map { log[$0] } && request.previous == previous, check,
      """
      \(context). Expected a request with entries \(indexes) after \(previous), but got \
      "\(request)"\(differsOnlyInEntries ? " with different entries" : "").
      """,
      advice: "Check that the request starts at nextIndex, and that probes and heartbeats carry no entries.")
  }

  /// Checks that the leader has no request to send. Otherwise it violates a convention of `rule`.
  private func expectNothing(_ request: AppendEntries?, _ rule: Property, _ context: String) throws {
    try require(
      request == nil, .convention(rule),
      "\(context). Expected no request, but got \"\(request.map { "\($0)" } ?? "")\".")
  }

  // MARK: Sending

  @Test("Thesis §10.2.2: the leader streams entries until the window is full", .graded("§5.3"))
  func streams() {
    lab.inspect {
      var leader = Leader(log, after: at(1, 2), settings)
      try expectProgress(leader, matchIndex: 0, nextIndex: 3, "The leader was elected with a log ending at index 2")
      try expectRequest(leader.send(), carries: [3, 4], after: at(1, 2), "Three entries are waiting to be sent")
      try expectProgress(leader, matchIndex: 0, nextIndex: 5, "The leader sent entries 3 and 4")
      try expectRequest(leader.send(), carries: [5], after: at(2, 4), "One entry is waiting to be sent")
      try expectNothing(leader.send(), .cost, "The leader has sent all of its entries")

      var longerLog = log
      for entry in entries([2, 2, 2], after: 5) { longerLog.append(entry) }
      try expectNothing(leader.send(longerLog), .cost, "The window is full, with two requests in flight")
    }
  }

  @Test(
    "Figure 2, AppendEntries: a request carries the term, request number and commit index", .graded("Figure 2"))
  func fields() {
    lab.inspect {
      var committedLog = log
      committedLog.setUpCommitIndex(4)
      var leader = Leader(committedLog, after: at(1, 2), settings, nextNumber: 7)
      // Requests 7 and 8 carry entries, and request 9 is a heartbeat.
      for number in tracked([7, 8, 9] as [RequestNumber]) {
        let request = number == 9 ? leader.heartbeat() : leader.send()
        try require(
          request?.term == 3, request == nil ? .progress(.replication) : .progress(.currentTerm),
          "Expected a request with term 3, but got \(request.map { "term \($0.term)" } ?? "nil").",
          advice: "Check that a request is created, and that it uses the leader's term.")
        try require(
          request?.commitIndex == 4, request?.commitIndex ?? 0 > 4 ? .safety(.replication) : .progress(.replication),
          "Expected the request to carry the leader's commit index, 4, but got \(request?.commitIndex ?? 0).")
        try require(
          request?.number == number, .convention(.requestNumbers),
          "Expected request number \(number), but got \(request.map { "\($0.number)" } ?? "none").")
      }
    }
  }

  @Test("§5.2: a heartbeat checks the position before nextIndex and carries no entries", .graded("§5.2, §5.3"))
  func heartbeats() {
    lab.inspect {
      var leader = Leader(log, after: .origin, settings)
      try expectRequest(
        leader.heartbeat(), carries: [], after: .origin, "A heartbeat is due before any entries were sent")
      leader.sendRequests(endingAt: [2])
      try expectRequest(
        leader.heartbeat(), carries: [], after: at(1, 2), "A heartbeat is due after entries 1 and 2 were sent")
      try expectProgress(leader, matchIndex: 0, nextIndex: 3, "The leader sent entries 1 and 2, then a heartbeat")
    }
  }

  @Test("§7: the leader does not send compacted entries", .graded("§7"))
  func compacted() {
    lab.inspect {
      // The log's base, the position just before its first entry, is 2.3.
      let compacted = Log(entries([2, 2], after: 3), after: at(2, 3))
      var leader = Leader(compacted, after: at(1, 1), settings)
      try expectNothing(leader.send(), .followerProgress, "nextIndex is 2, but the log is compacted through index 3")

      let heartbeat = leader.heartbeat()
      try require(
        heartbeat.previous == at(2, 3), .convention(.followerProgress),
        """
        nextIndex is 2, but the log is compacted through 2.3. Expected the heartbeat's previous position to be 2.3, \
        but got \(heartbeat.previous).
        """,
        advice: "Use the log's base when the position before nextIndex has been compacted.")
      try require(
        heartbeat.entries.isEmpty, .convention(.cost),
        "Expected a heartbeat with no entries, but it has \(heartbeat.entries.count)."
      )

      var leaderAtBase = Leader(compacted, after: at(2, 3), settings)
      try require(
        leaderAtBase.send()?.entries == compacted.entries, .progress(.replication),
        """
        nextIndex is the first index after the log's base. Expected a request with all remaining entries, but got a \
        different request or none.
        """)
    }
  }

  // MARK: Matching

  @Test("Figure 2, Leaders: a successful reply raises matchIndex and frees a slot in the window", .graded("§5.3"))
  func acknowledges() {
    lab.inspect {
      var leader = Leader(log, after: at(1, 2), settings)
      var longerLog = log
      for entry in entries([2, 2, 2], after: 5) { longerLog.append(entry) }
      leader.sendRequests(endingAt: [4, 5])

      leader.receive(.matched(through: 4), replyingTo: 0)
      try expectProgress(leader, matchIndex: 4, nextIndex: 6, "The follower acknowledged the first of two requests")

      let request = leader.send(longerLog)
      try require(
        request?.entries.count == 2 && request?.previous == at(2, 5),
        .convention(.replication),
        """
        A match should have freed a slot in the window, and three entries are waiting. Expected a request with two \
        entries after 2.5, but got \(request.map { "\($0)" } ?? "nil").
        """)
      try expectNothing(
        leader.send(longerLog), .cost, "The leader refilled its window after one acknowledgment")
    }
  }

  @Test("Thesis §10.2.2: a reply acknowledges all requests up to its index", .graded("§5.3"))
  func acknowledgesEarlier() {
    lab.inspect {
      let oneEntryPerRequest = ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 2)
      var leader = Leader(log, after: .origin, oneEntryPerRequest)
      leader.sendRequests(endingAt: [1, 2])
      leader.receive(.matched(through: 2), replyingTo: 1)
      try expectProgress(
        leader, matchIndex: 2, nextIndex: 3,
        "The follower acknowledged the second of two requests, which also covers the first")
      for index in [3, 4] as [Index] {
        let previous = index.advanced(by: -1)
        try expectRequest(
          leader.send(), carries: [index], after: at(log.term(at: previous) ?? 0, previous),
          "The follower acknowledged everything, which freed both slots in the window")
      }
    }
  }

  @Test("Impossible replies and replies to unknown requests are ignored", .graded("§5.3"))
  func impossible() {
    lab.inspect {
      var leader = Leader(log, after: at(2, 5), settings, nextNumber: 4)
      _ = leader.heartbeat()
      leader.receive(.matched(through: 9), replyingTo: 4)
      try expectProgress(
        leader, matchIndex: 0, nextIndex: 6,
        "The follower reported a match through index 9, but the leader's log ends at 5")

      let replies: [AppendEntries.Reply.Outcome] = [.matched(through: 5), .conflict(at: at(2, 5), hint: at(1, 1))]
      for reply in tracked(replies) {
        for number in tracked([5, 9] as [RequestNumber]) {
          leader.receive(reply, replyingTo: number)
          try expectProgress(
            leader, matchIndex: 0, nextIndex: 6,
            "\"\(reply)\" arrived in reply to request \(number), which was never sent")
        }
        for number in tracked([0, 3] as [RequestNumber]) {
          leader.receive(reply, replyingTo: number)
          try expectProgress(
            leader, matchIndex: 0, nextIndex: 6,
            "\"\(reply)\" arrived in reply to request \(number), which predates the first request to this follower"
          )
        }
      }

      leader.receive(.matched(through: 5), replyingTo: 4)
      try expectProgress(
        leader, matchIndex: 5, nextIndex: 6, "The follower answered request 4 with a match through index 5")
      _ = leader.heartbeat()
      leader.receive(.conflict(at: .origin, hint: .origin), replyingTo: 5)
      try expectProgress(
        leader, matchIndex: 5, nextIndex: 6, "The follower reported an impossible conflict at the origin")

      // Unlike a conflict, a refusal rejects the request's term.
      leader.receive(.refused, replyingTo: 5)
      try expectProgress(
        leader, matchIndex: 5, nextIndex: 6, "The follower sent a refusal, which carries no information about its log")
    }
  }

  // MARK: Conflicts

  @Test("§5.3, end: after a conflict, the leader probes an earlier position", .graded("§5.3"))
  func probes() {
    lab.inspect {
      var leader = Leader(log, after: at(2, 5), settings)
      _ = leader.heartbeat()
      leader.receive(.conflict(at: at(2, 5), hint: at(1, 3)), replyingTo: 0)
      try expectProgress(leader, matchIndex: 0, nextIndex: 3, "The follower reported a conflict at 2.5 with hint 1.3")
      try expectRequest(leader.send(), carries: [], after: at(1, 2), "A probe is due after a conflict")
      try expectNothing(leader.send(), .cost, "The probe for 1.2 is still in flight")

      leader.receive(.matched(through: 1), replyingTo: 0)
      try expectNothing(
        leader.send(), .followerProgress,
        "A delayed match through index 1 arrived while the probe for 1.2 was in flight")

      leader.receive(.matched(through: 2), replyingTo: 1)
      try expectProgress(leader, matchIndex: 2, nextIndex: 3, "The probe for 1.2 succeeded")
      try expectRequest(
        leader.send(), carries: [3, 4], after: at(1, 2), "The probe showed that the logs match through index 2")
      try expectProgress(leader, matchIndex: 2, nextIndex: 5, "The leader sent entries 3 and 4")
      try expectRequest(
        leader.send(), carries: [5], after: at(2, 4), "Only one of the two slots in the window is in use")
    }
  }

  @Test("Delayed, duplicated and impossible conflicts do not move nextIndex", .graded("§5.3"))
  func lateConflicts() {
    lab.inspect {
      var leader = Leader(log, after: at(2, 5), settings)
      _ = leader.heartbeat()
      leader.receive(.conflict(at: at(2, 5), hint: at(1, 2)), replyingTo: 0)
      try expectProgress(leader, matchIndex: 0, nextIndex: 3, "The follower reported a conflict at 2.5 with hint 1.2")
      try expectRequest(leader.send(), carries: [], after: at(1, 2), "A probe is due after a conflict")

      leader.receive(.conflict(at: at(2, 5), hint: at(1, 1)), replyingTo: 0)
      leader.receive(.conflict(at: at(2, 4), hint: .origin), replyingTo: 0)
      leader.receive(.conflict(at: at(2, 3), hint: .origin), replyingTo: 0)
      try expectProgress(leader, matchIndex: 0, nextIndex: 3, "Delayed conflicts at indexes 5, 4 and 3 arrived")
      try expectNothing(
        leader.send(), .followerProgress, "Delayed conflicts arrived while the probe for 1.2 was in flight")

      leader.receive(.conflict(at: at(1, 2), hint: at(9, 9)), replyingTo: 1)
      try expectProgress(
        leader, matchIndex: 0, nextIndex: 2, "The follower reported a conflict at 1.2 with a hint past that position")
      leader.receive(.conflict(at: at(1, 1), hint: .origin), replyingTo: 1)
      try expectProgress(leader, matchIndex: 0, nextIndex: 1, "The follower reported a conflict at 1.1")
      leader.receive(.conflict(at: .origin, hint: .origin), replyingTo: 1)
      try expectProgress(
        leader, matchIndex: 0, nextIndex: 1, "The follower reported an impossible conflict at the origin")
    }
  }

  @Test("Figure 2, State: a delayed reply does not lower matchIndex or nextIndex", .graded("§5.3"))
  func order() {
    lab.inspect {
      var leader = Leader(log, after: .origin, settings)
      leader.sendRequests(endingAt: [2, 4])
      leader.receive(.matched(through: 4), replyingTo: 1)
      leader.receive(.matched(through: 2), replyingTo: 0)
      try expectProgress(
        leader, matchIndex: 4, nextIndex: 5, "A delayed match through index 2 arrived after a match through index 4")
      leader.receive(.matched(through: 4), replyingTo: 1)
      try expectProgress(leader, matchIndex: 4, nextIndex: 5, "A duplicate match through index 4 arrived")

      leader.receive(.conflict(at: at(1, 2), hint: at(1, 1)), replyingTo: 1)
      leader.receive(.conflict(at: at(2, 4), hint: at(1, 2)), replyingTo: 1)
      try expectProgress(
        leader, matchIndex: 4, nextIndex: 5,
        "Delayed conflicts at indexes 2 and 4 arrived after a match through index 4")
      try expectRequest(
        leader.send(), carries: [5], after: at(2, 4), "Entry 5 is waiting to be sent after delayed conflicts arrived")
    }
  }

  // MARK: A follower that lost its disk

  @Test("The leader resets a follower's progress if the follower has lost acknowledged entries", .graded("§5.3"))
  func startsOver() {
    lab.inspect {
      var leader = Leader(log, after: at(1, 2), settings)
      leader.sendRequests(endingAt: [4, 5])
      leader.receive(.matched(through: 5), replyingTo: 1)

      // Request 3 overtakes request 2, and the follower answers it before it loses its disk.
      for _ in 2...3 { _ = leader.heartbeat() }
      // Request 2 was sent after index 5 was acknowledged. A duplicate match must not make its conflict seem stale.
      leader.receive(.matched(through: 5), replyingTo: 1)
      leader.receive(.conflict(at: at(2, 5), hint: .origin), replyingTo: 2)
      try expectProgress(
        leader, matchIndex: 0, nextIndex: 1,
        "The follower acknowledged index 5, then reported it missing in reply to a later request")
      try expectRequest(leader.send(), carries: [], after: .origin, "A probe is due after the follower lost its disk")

      for number in tracked([0, 1, 2, 3] as [RequestNumber]) {
        leader.receive(.matched(through: 5), replyingTo: number)
        leader.receive(.conflict(at: at(1, 2), hint: .origin), replyingTo: number)
        try expectProgress(
          leader, matchIndex: 0, nextIndex: 1,
          "The follower replied to request \(number) before it lost its disk, and that reply arrived late")
      }

      leader.receive(.matched(through: 0), replyingTo: 4)
      try expectRequest(
        leader.send(), carries: [1, 2], after: .origin, "The follower's empty log matched at the origin")
      leader.receive(.matched(through: 2), replyingTo: 5)
      try expectProgress(leader, matchIndex: 2, nextIndex: 3, "The follower acknowledged the resent entries 1 and 2")
      try ExhaustiveChecks.progress()
    } whileOpen: {
      // These checks run instead if the ones above reach a hole that the student has not filled yet.
      try ExhaustiveChecks.progress()
    }
  }

  @Test("A delayed conflict is not mistaken for a lost disk", .graded("§5.3"))
  func doesNotStartOver() {
    lab.inspect {
      var leader = Leader(log, after: at(1, 2), settings)
      leader.sendRequests(endingAt: [4, 5])
      // Request 1 overtakes request 0 and conflicts at index 4, but the reply to request 0 arrives first.
      leader.receive(.matched(through: 4), replyingTo: 0)
      leader.receive(.conflict(at: at(2, 4), hint: at(1, 2)), replyingTo: 1)
      try expectProgress(
        leader, matchIndex: 4, nextIndex: 6,
        "A conflict at index 4 arrived for a request sent before index 4 was acknowledged")
    }
  }
}
