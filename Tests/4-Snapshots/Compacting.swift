import Checkers
import LabSuite
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Behaviour tests: a server compacts its own log (§7).
@Suite("Compacting")
struct Compacting {
  @Test("Logs are compacted again and again, and the cluster goes on", .graded("§7"), arguments: [1, 2, 3, 5])
  func basic(servers: Int) {
    lab.examine(servers: servers, seeds: 3, settings: onRequest, covering: .compaction) { cluster in
      for round in 1...3 {
        for number in 1...4 { try cluster.commit(command(10 * round + number)) }
        for id in cluster.servers {
          let before = cluster.log(id)
          try cluster.compact(id)
          try cluster.expect(
            id, base: cluster.status(id)?.last ?? .origin, holding: [],
            after: "\(id) has applied all of its log, and compacts it")
          try require(
            cluster.log(id) == before, .compaction,
            "\(id) compacts its log. Expected: the entries are the same. They are not.")
        }
      }
      try cluster.commit(command("on"))
      try cluster.expectSameLogs(of: cluster.servers)
      try cluster.expectNoElection(for: .seconds(1))
    }
  }

  @Test("A snapshot that is outdated, or beyond the commit index, is refused", .graded("§7"))
  func refusals() {
    lab.examine(servers: 3, settings: onRequest, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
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
        let (answer, _) = server.compact(through: index, [1, 2, 3])
        try require(
          answer == expected && server.base.index == base, .compaction,
          """
          S1's log ends at 1.5 and is committed up to 4. The state machine returns a snapshot through \(index). \
          Expected: "\(expected)", and the log begins after \(base). The answer is "\(answer)", and it begins after \
          \(server.base).
          """)
      }
    }
  }

  @Test(
    "Every server asks for snapshots, whether it leads or not, and no log grows", .graded("§7"), arguments: [1, 3])
  func policy(servers: Int) {
    lab.examine(servers: servers, seeds: 2, settings: often, covering: .snapshot, .compaction) { cluster in
      for number in 1...150 {
        try cluster.commit(command(number))
        try cluster.run(for: .milliseconds(1))
        for id in cluster.servers {
          try require(
            cluster.size(id) <= 250, .compaction,
            """
            A snapshot is due every 150 bytes. Expected: at most 250 bytes in \(id)'s log. There are \
            \(cluster.size(id)).
            """
          )
        }
      }
      for id in cluster.servers {
        try require(
          cluster.base(id).index > 100, .compaction,
          """
          \(cluster.committed.count) entries are committed. Expected: \(id)'s log begins after 100. It begins after \
          \(cluster.base(id)).
          """)
      }
      try cluster.expectNoElection(for: .seconds(1))
    }
  }

  @Test(
    "The next snapshot is due after the interval, or after as many bytes as the latest one has", .graded("§7"),
    arguments: [20, 30], [0, 100, 400])
  func interval(entry: Int, snapshot: Int) {
    lab.examine(servers: 1, absent: [1]) { _ in
      let settings = Settings(snapshots: SnapshotSettings(interval: 160))
      var server = try lab.start(1, in: Configuration(voters: [1]), settings: settings).server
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
        !found.isEmpty && found.allSatisfy { $0 == expected }, .compaction,
        """
        A snapshot is due every 160 bytes, each has \(snapshot), and an entry has \(entry). Expected: one after every \
        \(expected) entries. They come after \(found).
        """,
        advice: "Which entries are counted, up to how many bytes, and when does a new count begin?")
    }
  }

  @Test("A snapshot is requested after the entries that it replaces", .graded("§7"))
  func request() {
    lab.examine(servers: 1, absent: [1]) { _ in
      var server = try lab.start(1, in: Configuration(voters: [1]), settings: often).server
      var applied = Index(1)
      for number in 1...40 {
        let (_, effects) = server.propose(command(number))
        for effect in effects {
          switch effect {
          case .apply(_, let index): applied = index
          case .takeSnapshot(let index):
            try require(
              index == applied, .compaction,
              """
              A server has applied its log up to \(applied). Expected: a snapshot through that. It asks for one \
              through \(index).
              """
            )
            return
          default: break
          }
        }
      }
      throw Violation(
        .compaction,
        "40 entries are committed, and a snapshot is due every 150 bytes. Expected: one is requested. None is.")
    }
  }

  @Test("Entries that a restart finds in the log count for the next snapshot", .graded("§7"))
  func restart() {
    lab.examine(servers: 1, absent: [1]) { _ in
      let kept = PersistentState(term: 1, entries: entries([Term](repeating: 1, count: 8)))
      var server = try lab.start(
        2, in: Configuration(voters: [1, 2, 3]), settings: often, from: DiskImage(kept: kept)
      ).server
      let heartbeat = AppendEntries(term: 1, previous: at(1, 8), commitIndex: 8)
      let effects = server.receive(.appendEntries(heartbeat), from: 1)
      try require(
        effects.contains(.takeSnapshot(through: 8)), .compaction,
        """
        A server starts with 8 entries of 20 bytes, its leader has committed them, and a snapshot is due every 150 \
        bytes. Expected: one through 8 is requested. None is.
        """,
        advice: "Which entries are counted, up to how many bytes, and when does a new count begin?")
    }
  }

  @Test("Without an interval a server asks for no snapshot", .graded("§7"))
  func never() {
    lab.examine(servers: 3, settings: onRequest) { cluster in
      for number in 1...30 { try cluster.commit(command(number)) }
      let found = cluster.coverage[.snapshot]
      try require(
        found == 0, .compaction,
        "There is no interval. Expected: no snapshot. Taken: \(found).",
        advice: "When is a snapshot due if the settings have no interval?")
    }
  }

  @Test("A server whose snapshot is never taken asks again", .graded("§7"))
  func again() {
    lab.examine(servers: 3, settings: often, link: inOrder) { cluster in
      try cluster.elect(1, with: [2])
      guard var server = cluster.simulation.server(1) else { return }
      var asked: [Index] = []
      for number in 1...60 {
        let (_, effects) = server.propose(command(number))
        for case .send(.appendEntries(let request), to: 2) in effects {
          let reply = request.reply(.matched(through: request.lastIndex), in: 1)
          for case .takeSnapshot(let index) in server.receive(.appendEntriesReply(reply), from: 2) {
            asked.append(index)
          }
        }
      }
      try require(
        asked.count >= 5, .compaction,
        """
        60 entries are committed, a snapshot is due every 150 bytes, and none is taken. Expected: it is asked for five \
        times or more. It was, through \(asked).
        """,
        advice: "Which entries are counted, up to how many bytes, and when does a new count begin?")
    }
  }

  @Test("Entries that a slow state machine has not applied yet stay in the log", .graded("§7"), arguments: [1, 3])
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
            cluster.base(id).index <= cluster.applied(id), .compaction,
            """
            \(id)'s state machine has applied the entries up to \(cluster.applied(id)). Expected: the log does not \
            begin later. It begins after \(cluster.base(id)).
            """)
        }
      }
      for id in cluster.servers { try cluster.restart(id) }
      try cluster.recover()
      try cluster.awaitApplied(try cluster.commit(command("last")))
    }
  }

  /// S2 is a follower, and the test plays S1 and S3. It holds the entries 1.1 to 1.6, has committed the first five, and
  /// has compacted the first three.
  private func follow(_ story: @escaping (inout Cluster) throws -> Void) {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest) { cluster in
      try cluster.start(2)
      try cluster.hand(cluster.append(entries([1, 1, 1]), after: .origin, of: 1, committed: 3), from: 1, to: 2)
      try cluster.compact(2)
      let rest = entries([1, 1, 1], after: 3)
      try cluster.hand(cluster.append(rest, after: at(1, 3), of: 1, committed: 5), from: 1, to: 2)
      try cluster.expect(2, base: at(1, 3), holding: [1, 1, 1], after: "S2 has compacted its log through 3")
      try story(&cluster)
    }
  }

  @Test("A request before, at, or after the base is no conflict, and removes nothing", .graded("§7; braft"))
  func late() {
    follow { cluster in
      for previous in Index(0)...6 {
        for number in 0...(6 - previous.place) {
          let some = entries([Term](repeating: 1, count: number), after: previous)
          let position = previous == .zero ? .origin : at(1, previous)
          let request = cluster.append(some, after: position, of: 1, committed: 5, number: 7)
          let step = try cluster.hand(request, from: 1, to: 2)
          // What is committed matches in any case: the reply may say so, or what the request says.
          let end = previous.advanced(by: number)
          let expected = AppendEntries.Reply.Outcome.matched(through: end)
          let committed = [3, 5].filter { $0 > end }.map { AppendEntries.Reply.Outcome.matched(through: $0) }
          let sent = count(number, "entry", "entries")
          let story = "S2's log begins after 1.3 and ends at 1.6, and receives \(sent) after \(position)"
          try require(
            step.answer?.outcome == expected || committed.contains { step.answer?.outcome == $0 }, .compaction,
            """
            \(story). Expected: "\(expected)". The reply is "\(step.answer?.outcome.description ?? "none")".
            """,
            advice: "Where is the previous position looked up? All before the base is committed, and matches.")
          try require(
            step.answer?.number == 7, .requestNumbers,
            "\(story). Expected: the reply has the request's number, 7. It has \(step.answer?.number ?? .zero).")
          try cluster.expect(2, base: at(1, 3), holding: [1, 1, 1], after: story)
        }
      }
    }
  }

  @Test(
    "A request that ends before the base commits nothing after it", .graded("Figure 2, AppendEntries (5); §7"))
  func lateCommit() {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest) { cluster in
      try cluster.start(2)
      try cluster.hand(cluster.append(entries([1, 1, 1]), after: .origin, of: 1, committed: 3), from: 1, to: 2)
      try cluster.compact(2)
      // These two are of a leader whose entries were not committed, and may be replaced.
      try cluster.hand(cluster.append(entries([1, 1], after: 3), after: at(1, 3), of: 1), from: 1, to: 2)
      let request = cluster.append(entries([1], after: 1), after: at(1, 1), of: 2, committed: 5)
      try cluster.hand(request, from: 3, to: 2)
      try require(
        cluster.commitIndex(2) == 3, .stateMachineSafety,
        """
        S2's log begins after 1.3 and ends at 1.5. S3 leads term 2, has committed up to 5, and sends the entry 1.2. \
        Expected: S2 stays committed up to 3, because its entries 4 and 5 may not be S3's. It is committed up to \
        \(cluster.commitIndex(2)).
        """)
    }
  }

  @Test("A request that reaches beyond the base stores its new entries", .graded("§7"))
  func over() {
    follow { cluster in
      let request = cluster.append(entries([1, 1, 1, 1, 2], after: 1), after: at(1, 1), of: 2, committed: 6)
      try cluster.hand(request, from: 1, to: 2)
      try cluster.expect(
        2, base: at(1, 3), holding: [1, 1, 2], after: "The entries 2 to 6 arrived, the last of term 2")
      try require(
        cluster.commitIndex(2) == 6, .replication,
        "The entries 2 to 6 arrived, all committed. Expected: commit index 6. It is \(cluster.commitIndex(2)).")
      try cluster.hand(cluster.append([], after: at(2, 9), of: 2), from: 1, to: 2)
      try cluster.expect(
        2, base: at(1, 3), holding: [1, 1, 2], after: "A heartbeat after 2.9 arrived, which S2 does not hold")
    }
  }

  @Test("A server without an entry votes by its base", .graded("§5.4.1, §7"))
  func votes() {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest) { cluster in
      try cluster.start(2)
      try cluster.hand(cluster.append(entries([1, 1, 2]), after: .origin, of: 2, committed: 3), from: 1, to: 2)
      try cluster.compact(2)
      for (last, isGranted) in [(at(1, 9), false), (at(2, 2), false), (at(2, 3), true)] {
        let term = cluster.term(2).next
        let step = try cluster.hand(cluster.request(of: term, last: last), from: 3, to: 2)
        try require(
          step.vote?.granted == isGranted, .voteRule,
          """
          S2's log ended at 2.3 and was compacted. A candidate's log ends at \(last). Expected: S2 \
          \(isGranted ? "grants" : "refuses") its vote. It \(step.verdict).
          """)
      }
    }
  }
}
