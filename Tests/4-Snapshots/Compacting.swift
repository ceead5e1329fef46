import Checkers
import LabSuite
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Behavior tests: each server compacts its own log (§7).
@Suite("Compacting")
struct Compacting {
  @Test("The cluster keeps working through repeated compactions", .graded("§7"), arguments: [1, 2, 3, 5])
  func basic(servers: Int) {
    lab.examine(servers: servers, seeds: 3, settings: onRequest, covering: .compaction) { cluster in
      for round in 1...3 {
        for number in 1...4 { try cluster.commit(command(10 * round + number)) }
        for id in cluster.servers {
          let before = cluster.log(id)
          try cluster.compact(id)
          try cluster.expect(
            id, base: cluster.status(id)?.last ?? .origin, holding: [],
            after: "\(id) applied its whole log and compacted it")
          try require(
            cluster.log(id) == before, .safety(.compaction),
            "Expected \(id)'s snapshot and log to represent the same entries after compaction, but they changed.")
        }
      }
      try cluster.commit(command("on"))
      try cluster.awaitSameLogs(of: cluster.servers)
      try cluster.expectNoElection(for: .seconds(1))
    }
  }

  @Test("A snapshot that is outdated or beyond the commit index is refused", .graded("§7"))
  func refusals() {
    lab.examine(servers: 3, settings: onRequest, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      for letter in ["a", "b", "c"] { try cluster.commit(command(letter)) }
      cluster.partition([1], from: [2, 3])
      try cluster.accept(command("open"), by: 1)
      guard var server = cluster.simulation.server(1) else { return }
      let cases: [(index: Index, answer: Compaction, base: Index)] = [
        (3, .done(through: at(1, 3)), 3), (2, .outdated(by: at(1, 3)), 3), (3, .outdated(by: at(1, 3)), 3),
        (0, .outdated(by: at(1, 3)), 3), (5, .beyondCommitted(4), 3), (9, .beyondCommitted(4), 3),
        (4, .done(through: at(1, 4)), 4),
      ]
      for (index, expected, base) in cases {
        let (answer, _) = server.compact(through: index, [UInt8(index.intValue)])
        let saved = server.persistent.snapshot
        try require(
          saved.map { $0.data == [UInt8(clamping: $0.last.index.intValue)] } ?? true, .safety(.compaction),
          "S1 was given a snapshot through index \(index), but saved it as one through \(saved?.last ?? .origin).")
        try require(
          answer == expected && server.base.index == base,
          server.base.index > base ? .safety(.compaction) : .convention(.compaction),
          """
          S1's log ends at 1.5 and is committed through index 4. Expected compaction through index \(index) to return \
          "\(expected)" and leave the base at index \(base), but it returned "\(answer)" and the base is \
          \(server.base).
          """)
      }
    }
  }

  @Test(
    "Leaders and followers both request snapshots, so every log stays small", .graded("§7"), arguments: [1, 3])
  func policy(servers: Int) {
    lab.examine(servers: servers, seeds: 2, settings: often, link: inOrder, covering: .snapshot, .compaction) {
      cluster in
      for number in 1...150 {
        try cluster.commit(command(number))
        try cluster.run(for: .milliseconds(1))
        for id in cluster.servers {
          try require(
            cluster.size(id) <= 250, .convention(.compaction),
            """
            With a snapshot interval of 150 bytes, expected at most 250 bytes in \(id)'s log, but found \
            \(cluster.size(id)).
            """
          )
        }
      }
      for id in cluster.servers {
        try require(
          cluster.base(id).index > 100, .convention(.compaction),
          """
          With \(cluster.committed.count) committed entries, expected \(id)'s log to be compacted beyond index 100, \
          but its base is \(cluster.base(id)).
          """)
      }
      try cluster.expectNoElection(for: .seconds(1))
    }
  }

  @Test(
    "The snapshot threshold is the interval or the latest snapshot's size, whichever is larger", .graded("§7"),
    arguments: [20, 30], [0, 100, 400])
  func interval(entry: Int, snapshot: Int) {
    lab.examine(servers: 1, absent: [1]) { _ in
      let settings = Settings(snapshots: SnapshotSettings(interval: 160))
      var server = try lab.startSoleVoter(settings: settings)
      let command = [UInt8](repeating: 7, count: entry - Entry(term: 1, .command([])).size)
      var asked: [Index] = []
      for _ in 1...100 {
        for case .takeSnapshot(let index) in server.propose(command).1 {
          asked.append(index)
          _ = server.compact(through: index, [UInt8](repeating: 7, count: snapshot))
        }
      }
      let found = zip(asked, asked.dropFirst()).map { $0.distance(to: $1) }
      let expected = (max(160, snapshot) + entry - 1) / entry
      try require(
        !found.isEmpty && found.allSatisfy { $0 == expected }, .convention(.compaction),
        """
        The snapshot interval is 160 bytes, each snapshot has \(snapshot) bytes, and each entry has \(entry) bytes. \
        Expected a snapshot request every \(expected) entries, but the gaps between requests were \(found).
        """,
        advice: "Check which entries are counted, the threshold in bytes, and when the byte count is reset.")
    }
  }

  @Test("A snapshot is requested after the entries that it covers are applied", .graded("§7"))
  func request() {
    lab.enforcing(.compaction).examine(servers: 3, seeds: 8, settings: often) { try $0.proposeUnderFaults() }
    lab.examine(servers: 1, absent: [1]) { _ in
      var server = try lab.startSoleVoter(settings: often)
      var applied = Index(1)
      for number in 1...40 {
        let (_, effects) = server.propose(command(number))
        for effect in effects {
          switch effect {
          case .apply(_, let index): applied = index
          case .takeSnapshot(let index):
            try require(
              index == applied, .convention(.compaction),
              """
              Expected a snapshot request through the last applied index, \(applied), but got one through index \
              \(index).
              """
            )
            return
          default: break
          }
        }
      }
      throw Violation(
        .convention(.compaction),
        "Expected a snapshot request within 40 committed entries at an interval of 150 bytes, but got none.")
    }
  }

  @Test("Entries recovered at startup count toward the next snapshot", .graded("§7"))
  func restart() {
    lab.examine(servers: 1, absent: [1]) { _ in
      let kept = PersistentState(term: 1, entries: entries([Term](repeating: 1, count: 8)))
      var server = try lab.start(
        2, in: Configuration(voters: [1, 2, 3]), settings: often, from: DiskImage(savedState: kept)
      ).server
      let heartbeat = AppendEntries(term: 1, previous: at(1, 8), commitIndex: 8)
      let effects = server.receive(.appendEntries(heartbeat), from: 1)
      try require(
        effects.contains(.takeSnapshot(through: 8)), .convention(.compaction),
        """
        A server restarted with 8 entries of 20 bytes each and learned that they are committed. With an interval of \
        150 bytes, expected a snapshot request through index 8, but got none.
        """,
        advice: "Check which entries are counted, the threshold in bytes, and when the byte count is reset.")
    }
  }

  @Test("A server without a snapshot interval never requests a snapshot", .graded("§7"))
  func never() {
    lab.examine(servers: 3, settings: onRequest) { cluster in
      for number in 1...30 { try cluster.commit(command(number)) }
      let found = cluster.coverage[.snapshot]
      try require(
        found == 0, .convention(.compaction),
        "Expected no snapshots because the interval is nil, but the servers took \(found).",
        advice: "Never request a snapshot if `settings.snapshots.interval` is nil.")
    }
  }

  @Test("A server requests another snapshot if the host never delivers one", .graded("§7"))
  func again() {
    lab.examine(servers: 1, absent: [1]) { _ in
      var server = try lab.startSoleVoter(settings: often)
      var asked: [Index] = []
      for number in 1...60 {
        for case .takeSnapshot(let index) in server.propose(command(number)).1 { asked.append(index) }
      }
      try require(
        asked.count >= 5, .convention(.compaction),
        """
        The leader committed \(server.status.commitIndex) entries with a snapshot interval of 150 bytes, and the host \
        ignored its snapshot requests. Expected at least five requests, but got requests only at indexes \(asked).
        """,
        advice: "Check which entries are counted, the threshold in bytes, and when the byte count is reset.")
    }
  }

  @Test("Entries stay in the log until a slow state machine has applied them", .graded("§7"), arguments: [1, 3])
  func waiting(servers: Int) {
    lab.examine(servers: servers, seeds: 3, settings: often, covering: .compaction, .restart) { cluster in
      for id in cluster.servers {
        cluster.world { $0.setApplyTime(.milliseconds(20) ... .milliseconds(60), of: id) }
      }
      for number in 1...40 {
        let leader = try cluster.awaitLeader()
        try cluster.propose(command(number), to: leader)
        try cluster.run(for: .milliseconds(10))
        for id in cluster.servers where cluster.applied(id) > .zero {
          try require(
            cluster.base(id).index <= cluster.applied(id), .convention(.compaction),
            """
            Expected \(id)'s log to be compacted at most through its last applied index, \(cluster.applied(id)), but \
            its base is \(cluster.base(id)).
            """)
        }
      }
      for id in cluster.servers { try cluster.restart(id) }
      try cluster.recover()
      try cluster.awaitApplied(try cluster.commit(command("last")))
    }
  }

  /// Runs a scenario in which the test acts as S1 and S3. The follower S2 has received entries 1.1 to 1.6, committed
  /// the first five, and compacted the first three.
  private func follow(_ story: @escaping (inout Cluster) throws -> Void) {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest) { cluster in
      try cluster.start(2)
      try cluster.inject(cluster.append(entries([1, 1, 1]), after: .origin, of: 1, committed: 3), from: 1, to: 2)
      try cluster.compact(2)
      let rest = entries([1, 1, 1], after: 3)
      try cluster.inject(cluster.append(rest, after: at(1, 3), of: 1, committed: 5), from: 1, to: 2)
      try cluster.expect(2, base: at(1, 3), holding: [1, 1, 1], after: "S2 compacted its log through index 3")
      try story(&cluster)
    }
  }

  @Test(
    "AppendEntries succeeds and removes nothing whether it starts before, at or after the base", .graded("§7; braft"))
  func late() {
    follow { cluster in
      for previous in Index(0)...6 {
        for number in 0...(6 - previous.intValue) {
          let some = entries([Term](repeating: 1, count: number), after: previous)
          let position = previous == .zero ? .origin : at(1, previous)
          let request = cluster.append(some, after: position, of: 1, committed: 5, number: 7)
          let step = try cluster.inject(request, from: 1, to: 2)
          // Committed entries always match, so the reply may also report the base or the commit index.
          let end = previous.advanced(by: number)
          let expected = AppendEntries.Reply.Outcome.matched(through: end)
          let committed = [3, 5].filter { $0 > end }.map { AppendEntries.Reply.Outcome.matched(through: $0) }
          let sent = count(number, "entry", "entries")
          let story = "S2, whose log has base 1.3 and ends at 1.6, received \(sent) after \(position)"
          try require(
            step.answer?.outcome == expected || committed.contains { step.answer?.outcome == $0 },
            .convention(.compaction),
            "\(story). Expected the reply \"\(expected)\", but got \"\(step.answer?.outcome.description ?? "none")\".",
            advice: """
              Check how you look up the previous position. Entries through the base are committed, so they always match.
              """)
          try cluster.conventions.require(
            step.answer?.number == 7, .convention(.requestNumbers),
            "\(story). Expected the reply to echo request number 7, but got \(step.answer?.number ?? .zero).")
          try cluster.expect(2, base: at(1, 3), holding: [1, 1, 1], after: story)
        }
      }
    }
  }

  @Test(
    "AppendEntries that ends before the base commits nothing after the base", .graded("Figure 2, AppendEntries (5); §7")
  )
  func lateCommit() {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest) { cluster in
      try cluster.start(2)
      try cluster.inject(cluster.append(entries([1, 1, 1]), after: .origin, of: 1, committed: 3), from: 1, to: 2)
      try cluster.compact(2)
      // These two entries are uncommitted, so a later leader may replace them.
      try cluster.inject(cluster.append(entries([1, 1], after: 3), after: at(1, 3), of: 1), from: 1, to: 2)
      let request = cluster.append(entries([1], after: 1), after: at(1, 1), of: 2, committed: 5)
      try cluster.inject(request, from: 3, to: 2)
      try require(
        cluster.commitIndex(2) <= 3, .safety(.stateMachineSafety),
        """
        S2's log has base 1.3 and ends at 1.5. S3, the leader of term 2, sent entry 1.2 with commit index 5. Expected \
        S2's commit index to stay at 3, because its entries 4 and 5 may differ from S3's, but it is \
        \(cluster.commitIndex(2)).
        """)
    }
  }

  @Test("AppendEntries that spans the base stores the entries after the base", .graded("§7"))
  func over() {
    // S3's acknowledgments are lost, and a late conflict makes S1 resume below S3's base.
    lab.examine(servers: 3, settings: onRequest, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.accept(command("a"), by: 1)
      try cluster.commitLog(of: 1, with: [2])
      try cluster.fire(.heartbeat, of: 1)
      let requests = cluster.interceptAll(.appendEntries, from: 1, to: 3)
      for request in requests.suffix(1) + requests { try cluster.deliver(request) }
      try cluster.compact(3)
      guard try cluster.reached(cluster.base(3) != .origin, "S3 to compact its log") else { return }
      try cluster.deliver(.appendEntriesReply, from: 3, to: 1)
      cluster.drop(.appendEntriesReply)
      try cluster.accept(command("b"), by: 1)
      try cluster.replicate(from: 1, to: [3])
    }
    follow { cluster in
      let request = cluster.append(entries([1, 1, 1, 1, 2], after: 1), after: at(1, 1), of: 2, committed: 6)
      try cluster.inject(request, from: 1, to: 2)
      try require(
        cluster.held(2) == [1, 1, 2], .convention(.compaction),
        """
        S2's log has base 1.3, and it received entries 2 to 6, the last one from term 2. Expected the entries after \
        the base to have terms [1, 1, 2], but they have terms \(cluster.held(2)).
        """)
      try require(
        cluster.commitIndex(2) == 6, .progress(.replication),
        """
        S2 received entries 2 to 6 with commit index 6. Expected its commit index to be 6, but it is \
        \(cluster.commitIndex(2)).
        """)
      try cluster.inject(cluster.append([], after: at(2, 9), of: 2), from: 1, to: 2)
      try cluster.expect(
        2, base: at(1, 3), holding: [1, 1, 2],
        after: "S2 received a heartbeat with previous position 2.9, which is not in its log")
    }
  }

  @Test("A voter with a fully compacted log compares the candidate's log with its own base", .graded("§5.4.1, §7"))
  func votes() {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest) { cluster in
      try cluster.start(2)
      try cluster.inject(cluster.append(entries([1, 1, 2]), after: .origin, of: 2, committed: 3), from: 1, to: 2)
      try cluster.compact(2)
      try cluster.endStickiness()
      for (last, isGranted) in [(at(1, 9), false), (at(2, 2), false), (at(2, 3), true)] {
        let term = cluster.term(2).next
        let step = try cluster.inject(cluster.request(of: term, last: last), from: 3, to: 2)
        try cluster.expectVote(
          isGranted, in: step,
          """
          S2 compacted its whole log, which ended at 2.3. Expected it to \(isGranted ? "grant" : "refuse") its vote to \
          a candidate whose log ends at \(last), but it \(step.verdict).
          """)
      }
    }
  }
}
