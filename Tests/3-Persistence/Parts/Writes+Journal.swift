import Checkers
import LabSuite
import LogReplication
import Persistence
import Simulator
import Testing
import Vocabulary

// What a durable server does with a journal of the course's format, and with an inner server of any kind.

extension Writes {
  @Test(
    "Nothing of a torn long record is left after a short one is written at its place", .graded("braft: recovery"))
  func leftovers() {
    lab.examine(servers: 3, absent: [1, 2, 3], covering: .crash) { cluster in
      let long = Record.append([Entry(term: 3, .command(Array(repeating: 7, count: 500)))], after: 4)
      let torn = try journal(sample + [long]).dropLast(9)
      cluster.world { $0.setDisk(DiskImage(files: [Journal.file: Array(torn)]), of: 2) }
      try cluster.start(2)
      try cluster.hand(cluster.request(of: 9, last: at(9, 9)), from: 1, to: 2)
      try cluster.restart(2)
      try require(
        cluster.term(2) == 9, .monotonicTerms, "S2 voted in term 9, crashed, and restarts in term \(cluster.term(2))."
      )
    }
  }

  @Test("A torn tail is cut off and synced before anything else is written", .graded("braft: recovery"))
  func repair() {
    lab.examine(servers: 1, absent: [1]) { cluster in
      let whole = try journal(sample)
      try expectRepaired(first: DiskImage(files: [Journal.file: Array(whole.dropLast(3))]))
      try expectNothingWritten(for: DiskImage(files: [Journal.file: whole]))
      // A crash in the middle of a rewrite has left another file, which is not read.
      try expectNothingWritten(for: DiskImage(files: [Journal.file: whole, Journal.newFile: [7, 7]]))
      cluster.world { $0.setDisk(DiskImage(files: [Journal.file: Array(whole.dropLast(3))]), of: 1) }
      try cluster.start(1)
      try cluster.crash(1)
      try cluster.start(1)
      try require(
        cluster.term(1) > 3, .durability,
        """
        S1 is the only voter, and has started twice from a torn journal of term 2: expected at least term 4, got \
        \(cluster.term(1)).
        """,
        advice: "Is the term of the election at the first start saved, after the repair?")
      try require(
        cluster.log(1).prefix(4) == state(after: 6).entries.prefix(4), .durability,
        "S1's log should begin with the terms \(state(after: 6).entries.map(\.term)), and has \(cluster.terms(1)).")
    }
  }

  @Test("A server that cannot start says where its journal is damaged, and what to do", .graded("braft: recovery"))
  func bootFailure() {
    lab.examine(servers: 1, absent: [1]) { _ in
      var damaged = try journal(sample)
      damaged[20] ^= 1
      do {
        _ = try startedServer(from: DiskImage(files: [Journal.file: damaged]))
        throw Violation(.recovery, "Byte 20 of the journal is damaged, and the server starts.")
      } catch let failure as BootFailure {
        for words in ["\"\(Journal.file)\"", "byte 8", "must not start"] {
          try require(
            failure.description.contains(words), .recovery,
            "The journal is damaged in the frame at byte 8: the failure should say \(words), and is: \(failure)")
        }
      }
    }
  }

  // MARK: Any server

  private typealias Server = Durable<ScriptedServer>

  private static let events: [(name: String, handle: @Sendable (inout Server) -> [Effect])] = [
    ("a message", { $0.receive(.requestVote(RequestVote(term: 1, last: .origin)), from: 2) }),
    ("a timeout", { $0.timerFired(.election) }),
    ("a command", { $0.propose(command("a")).1 }),
    ("a client's request", { $0.receive(Request(number: 1, .open), from: 1) }),
    ("a compaction", { $0.compact(through: 1, []).1 }),
  ]

  @Test(
    "Whatever the event is, its changes are on the disk before its effects, and the inner server gives the answer",
    .graded("Figure 2"))
  func events() {
    lab.inspect {
      var (server, _) = try Server.boot(
        1, in: Configuration(voters: [1, 2, 3]), settings: Settings(), from: DiskImage())
      var disk = MemoryDisk()
      for (term, event) in noted(zip(Term(1).number..., Self.events)) {
        let effects = event.handle(&server)
        try require(
          effects.last == .disarm(.heartbeat), .persistBeforeReply,
          "The inner server's effect for \(event.name) should come last: got \(effects).")
        for effect in effects.dropLast() { try disk.perform(effect) }
        let found = try disk.recovered()
        try expectState(
          found, toBe: PersistentState(term: Term(term)), "On the disk after \(event.name)", else: .persistBeforeReply)
      }
      try expectForwarding(by: server)
    }
  }

  /// Requires that a durable server answers and shows what the inner one does.
  private func expectForwarding(by server: Server) throws {
    var copy = server
    let inner = server.server
    let snapshot = server.stateMachineSnapshot
    let facts: [(name: String, isForwarded: Bool)] = [
      ("the answer to a command", copy.propose(command("a")).0 == .refused(leader: 2)),
      ("the outcome of a compaction", copy.compact(through: 7, []).0 == .beyondCommitted(7)),
      ("the status", server.status == inner.status), ("the membership", server.membership == inner.membership),
      ("the base of the log", server.base == at(2, 3)),
      ("the state machine's snapshot", snapshot?.last == 5 && snapshot?.data == [6]),
      ("whether the log is compacted", Server.compactsLog && !Durable<ReplicatingServer>.compactsLog),
      (
        "whether it holds a state machine",
        Server.holdsStateMachine && !Durable<ReplicatingServer>.holdsStateMachine
      ),
    ]
    for (name, isForwarded) in facts {
      try require(
        isForwarded, .roles,
        "Expected as of the inner server: \(name). It differs.",
        advice: "Does the durable server return what the inner server returns, unchanged?")
    }
  }
}

/// Requires that a start from this disk first cuts off the torn tail, and then syncs, also if the start itself writes.
private func expectRepaired(first disk: DiskImage) throws {
  for voters: ServerSet in [[1, 2, 3], [1]] {
    let effects = try startedServer(of: voters, from: disk)
    guard case .write(.cut(Journal.file, _))? = effects.first, effects.dropFirst().first == .sync else {
      throw Violation(
        .recovery,
        """
        The journal ends in a torn record, and S1 of \(voters) starts: expected a write that cuts it off and a sync \
        first, got \(effects.map(\.kind).joined(separator: ", ")).
        """)
    }
  }
}

/// Requires that a start from this disk writes and syncs nothing.
private func expectNothingWritten(for disk: DiskImage) throws {
  let effects = try startedServer(from: disk).map(\.kind)
  try require(
    !effects.contains("write") && !effects.contains("sync"), .cost,
    "The journal is complete, and the start changes nothing: expected no write and no sync, got "
      + "\(effects.joined(separator: ", ")).")
}

private func startedServer(of voters: ServerSet = [1, 2, 3], from disk: DiskImage) throws -> [Effect] {
  try lab.start(1, in: Configuration(voters: voters), from: disk).effects
}
