import Checkers
import LabSuite
import LogReplication
import Persistence
import Simulator
import Testing
import Vocabulary

// Tests that depend on the course's journal format. They test `Durable`, which saves the state of an inner server.
// `at(2, 5)` is the log position with term 2 and index 5, written 2.5.

extension Writes {
  @Test(
    "Replacing a long torn record with a shorter record leaves no stale bytes", .graded("braft: recovery"))
  func leftovers() {
    lab.examine(servers: 3, absent: [1, 2, 3], covering: .crash) { cluster in
      let longRecord = Record.append([Entry(term: 3, .command(Array(repeating: 7, count: 500)))], after: 4)
      let tornBytes = try journalBytes(sampleRecords + [longRecord]).dropLast(9)
      cluster.world { $0.setDisk(DiskImage(files: [Journal.file: Array(tornBytes)]), of: 2) }
      try cluster.start(2)

      // S2 saves a vote in term 9, which is a much shorter record.
      try cluster.inject(cluster.voteRequest(term: 9, last: at(9, 9)), from: 1, to: 2)
      try cluster.restart(2)
      try require(
        cluster.term(2) == 9, .safety(.monotonicTerms),
        "S2 voted in term 9 and crashed. Expected it to restart in term 9, but it is in term \(cluster.term(2))."
      )
    }
  }

  @Test("A torn tail is truncated and synced before anything else is written", .graded("braft: recovery"))
  func repair() {
    lab.examine(servers: 1, absent: [1]) { cluster in
      let intactBytes = try journalBytes(sampleRecords)
      let tornBytes = Array(intactBytes.dropLast(3))
      try expectRepairComesFirst(on: DiskImage(files: [Journal.file: tornBytes]))
      try expectNothingWritten(for: DiskImage(files: [Journal.file: intactBytes]))

      // An interrupted rewrite left a temporary file, which must be ignored.
      let interruptedDisk = DiskImage(files: [
        Journal.file: intactBytes, Journal.newFile: try journalBytes([sampleRecords[0]]),
      ])
      let server = try lab.start(1, in: Configuration(voters: [1, 2, 3]), from: interruptedDisk).server
      try expectState(server.persistent, toBe: sampleState(after: sampleRecords.count), "After an interrupted rewrite")
      try expectNothingWritten(for: DiskImage(files: [Journal.file: intactBytes, Journal.newFile: [7, 7]]))

      // The last of the seven sample records is torn, so S1 recovers the state after the first six.
      cluster.world { $0.setDisk(DiskImage(files: [Journal.file: tornBytes]), of: 1) }
      try cluster.start(1)
      try cluster.crash(1)
      try cluster.start(1)
      try require(
        cluster.term(1) > 3, .convention(.durability),
        """
        S1 is the only voter, and started twice from a torn journal in term 2. Expected it to be in term 4 or higher, \
        but it is in term \(cluster.term(1)).
        """,
        advice: "A sole voter starts an election at startup. Is that new term saved after the repair?")
      try require(
        cluster.log(1).prefix(4) == sampleState(after: 6).entries.prefix(4), .safety(.durability),
        """
        Expected S1's log to start with the recovered entries, with terms \
        \(sampleState(after: 6).entries.map(\.term)), but its terms are \(cluster.terms(1)).
        """)
    }
  }

  @Test("A startup failure reports where the journal is damaged and what to do", .graded("braft: recovery"))
  func bootFailure() {
    lab.examine(servers: 1, absent: [1]) { _ in
      var damagedBytes = try journalBytes(sampleRecords)
      damagedBytes[20] ^= 1
      do {
        _ = try startupEffects(from: DiskImage(files: [Journal.file: damagedBytes]))
        throw Violation(
          .safety(.recovery),
          "Expected the server to refuse to start because byte 20 of its journal is damaged, but it started."
        )
      } catch let failure as BootFailure {
        // Byte 20 belongs to the first frame (a record with its length and checksums), which starts at byte 8.
        for phrase in ["\"\(Journal.file)\"", "byte 8", "must not start"] {
          try require(
            failure.description.contains(phrase), .convention(.recovery),
            "The frame at byte 8 is damaged. Expected the error message to contain '\(phrase)', but got: \(failure)")
        }
      }
    }
  }

  // MARK: Any inner server

  private typealias Server = Durable<ScriptedServer>

  private static func effects<Outcome>(of call: (outcome: Outcome, effects: [Effect])) -> [Effect] { call.effects }

  /// One event of each kind. `ScriptedServer` handles each by incrementing its term and canceling a timer.
  private static let events: [(name: String, handle: @Sendable (inout Server) -> [Effect])] = [
    ("a message", { $0.receive(.requestVote(RequestVote(term: 1, last: .origin)), from: 2) }),
    ("a timeout", { $0.timerFired(.election) }),
    ("a command", { effects(of: $0.propose(command("a"))) }),
    // `.open` asks for a new session.
    ("a client request", { $0.receive(Request(number: 1, .open), from: 1) }),
    ("a compaction", { effects(of: $0.compact(through: 1, [])) }),
  ]

  @Test(
    "For every kind of event, `Durable` saves changes first and returns the inner server's result",
    .graded("Figure 2"))
  func events() {
    lab.inspect {
      var (server, _) = try Server.boot(
        1, in: Configuration(voters: [1, 2, 3]), settings: Settings(), from: DiskImage())
      var disk = MemoryDisk()
      for (term, event) in tracked(zip(Term(1).number..., Self.events)) {
        let effects = event.handle(&server)
        // Canceling a timer early is harmless. `Safety/laterLabs` checks the order of the other effects.
        try require(
          effects.last == .disarm(.heartbeat),
          effects.contains(.disarm(.heartbeat)) ? .convention(.persistBeforeReply) : .safety(.persistBeforeReply),
          "Expected the inner server's effect to come last after \(event.name), but got \(effects).")
        for effect in effects.dropLast() { try disk.perform(effect) }
        let recovered = try disk.recovered()
        try expectState(
          recovered, toBe: PersistentState(term: Term(term)), "State on disk after \(event.name)",
          else: .safety(.persistBeforeReply)
        )
      }
      try expectForwarding(by: server)
    }
  }

  /// Requires that a durable server returns the same results and properties as its inner server.
  private func expectForwarding(by server: Server) throws {
    var copy = server
    let inner = server.server
    let snapshot = server.stateMachineSnapshot
    let (proposal, _) = copy.propose(command("a"))
    let (compaction, _) = copy.compact(through: 7, [])
    // The constants are the values that `ScriptedServer` returns.
    let comparisons: [(name: String, isForwarded: Bool)] = [
      ("the result of a proposal", proposal == .refused(leader: 2)),
      ("the outcome of a compaction", compaction == .beyondCommitted(7)),
      ("the status", server.status == inner.status),
      ("the membership", server.membership == inner.membership),
      ("the base of the log", server.base == at(2, 3)),
      ("the state machine's snapshot", snapshot?.last == 5 && snapshot?.data == [6]),
      ("`compactsLog`", Server.compactsLog && !Durable<ReplicatingServer>.compactsLog),
      (
        "`holdsStateMachine`",
        Server.holdsStateMachine && !Durable<ReplicatingServer>.holdsStateMachine
      ),
    ]
    for (name, isForwarded) in comparisons {
      try require(
        isForwarded, .convention(.roles),
        "Expected `Durable` to forward \(name) from the inner server, but it returned a different value.",
        advice: "Return the inner server's value unchanged.")
    }
  }
}

/// Requires that startup first truncates the torn tail and syncs, even if it also has new state to write.
private func expectRepairComesFirst(on disk: DiskImage) throws {
  for voters: ServerSet in [[1, 2, 3], [1]] {
    let effects = try startupEffects(voters: voters, from: disk)
    // `.cut` truncates a file.
    guard case .write(.cut(Journal.file, _))? = effects.first, effects.dropFirst().first == .sync else {
      throw Violation(
        .progress(.recovery),
        """
        S1 started with voters \(voters) and a torn journal. Expected its first effects to truncate the file and sync, \
        but got: \(effects.map(\.kind).joined(separator: ", ")).
        """)
    }
  }
}

/// Requires that starting from this disk causes no write and no sync.
private func expectNothingWritten(for disk: DiskImage) throws {
  let effects = try startupEffects(from: disk).map(\.kind)
  try require(
    !effects.contains("write") && !effects.contains("sync"), .convention(.cost),
    "Expected no write and no sync when starting from an intact journal with nothing to save, but got: "
      + "\(effects.joined(separator: ", ")).")
}

/// Starts S1 from the disk outside any cluster, and returns its effects.
private func startupEffects(voters: ServerSet = [1, 2, 3], from disk: DiskImage) throws -> [Effect] {
  try lab.start(1, in: Configuration(voters: voters), from: disk).effects
}
