import Checkers
import LabSuite
import LogReplication
import Persistence
import Simulator
import Testing
import Vocabulary

/// Checks the number and order of a server's disk writes and syncs. `at(2, 5)` is the log position with term 2 and
/// index 5, written 2.5.
///
/// PersistenceLab.swift explains the test harness and the categories of failures.
@Suite("Writes")
struct Writes {
  /// If `mustSave` is true, requires one write and one sync before any message is sent or entry applied. Otherwise
  /// requires no write and no sync. Only replying or applying too early is unsafe. The other checks are conventions, and
  /// apply only if `conventions` enforces them.
  private func expectDiskEffects(
    _ step: Step, _ context: String, mustSave: Bool, conventions: Conventions = lab.conventions
  ) throws {
    let writeIndexes = step.effects.indices.filter { if case .write = step.effects[$0] { true } else { false } }
    let syncIndexes = step.effects.indices.filter { step.effects[$0] == .sync }
    if mustSave {
      let syncAfterFirstWrite = writeIndexes.first.flatMap { write in syncIndexes.first { $0 > write } }
      let explanation = """
        \(context): expected a write and then a sync before any message is sent or entry applied, got these effects: \
        \(step.effects.map(\.kind).joined(separator: ", ")).
        """
      var isSavedFirst = syncAfterFirstWrite != nil
      for effect in step.effects[..<(syncAfterFirstWrite ?? step.effects.count)] {
        switch effect {
        // A request promises nothing, so a server can safely send it while it saves (compare thesis §10.2.1).
        case .send(.appendEntries, _), .send(.requestVote, _): isSavedFirst = false
        case .send, .apply: throw Violation(.safety(.persistBeforeReply), explanation)
        default: break
        }
      }
      try conventions.require(isSavedFirst, .convention(.persistBeforeReply), explanation)
    }
    let expectedCount = mustSave ? 1 : 0
    try conventions.require(
      writeIndexes.count == expectedCount && syncIndexes.count == expectedCount, .convention(.cost),
      """
      \(context): expected \(mustSave ? "one write and one sync" : "no write and no sync"), got \(writeIndexes.count) \
      write(s) and \(syncIndexes.count) sync(s).
      """)
  }

  @Test("A vote is synced before the reply", .graded("Figure 2"))
  func votes() {
    lab.examine(servers: 3, absent: [1, 3]) { cluster in
      // S1 requests a vote in term 1. The returned step holds the effects with which S2 handles the request.
      let voteStep = try cluster.inject(cluster.voteRequest(term: 1, last: .origin), from: 1, to: 2)
      try expectDiskEffects(voteStep, "S2 grants a vote", mustSave: true)

      let repeatedVoteStep = try cluster.inject(cluster.voteRequest(term: 1, last: .origin), from: 1, to: 2)
      try expectDiskEffects(repeatedVoteStep, "S2 grants the same vote again", mustSave: false)

      let refusalStep = try cluster.inject(cluster.voteRequest(term: 1, last: .origin), from: 3, to: 2)
      try expectDiskEffects(refusalStep, "S2 refuses a vote", mustSave: false)

      let higherTermStep = try cluster.inject(cluster.appendReply(.refused, term: 5), from: 3, to: 2)
      try expectDiskEffects(higherTermStep, "S2 learns of a higher term", mustSave: true)
    }
  }

  @Test("A candidate syncs its term and vote before it requests votes", .graded("Figure 2"))
  func candidates() {
    lab.enforcing(.persistBeforeReply).examine(servers: 3, absent: [2, 3]) { cluster in
      let step = try cluster.campaign(1)
      try expectDiskEffects(step, "S1 starts an election", mustSave: true, conventions: cluster.conventions)
    }
  }

  @Test("Entries are synced before they are acknowledged", .graded("Figure 2"))
  func entriesFirst() {
    lab.examine(servers: 3, absent: [1, 3]) { cluster in
      for (previous, term): (LogPosition, Term) in [(.origin, 1), (at(1, 1), 1), (at(1, 1), 2)] {
        let request = cluster.appendRequest(entries([term], after: previous.index), after: previous, term: term)
        try expectDiskEffects(
          try cluster.inject(request, from: 1, to: 2), "S2 receives an entry from term \(term)", mustSave: true)
      }
    }

    lab.examine(servers: 3, absent: [1, 3]) { cluster in
      let twoEntries = cluster.appendRequest(entries([1, 1]), after: .origin, term: 1)
      try expectDiskEffects(
        try cluster.inject(twoEntries, from: 1, to: 2), "S2 receives two entries from a new term", mustSave: true)
      try expectDiskEffects(
        try cluster.inject(twoEntries, from: 1, to: 2), "S2 receives the same two entries again", mustSave: false)

      let heartbeat = cluster.appendRequest([], after: at(1, 2), term: 1, committed: 2)
      try expectDiskEffects(
        try cluster.inject(heartbeat, from: 1, to: 2), "S2 receives a heartbeat that commits its entries",
        mustSave: false)

      let requestWithGap = cluster.appendRequest(entries([1], after: 8), after: at(1, 8), term: 1)
      try expectDiskEffects(
        try cluster.inject(requestWithGap, from: 1, to: 2), "S2 receives an entry that would leave a gap",
        mustSave: false)

      let requestFromNewLeader = cluster.appendRequest(entries([2], after: 2), after: at(1, 2), term: 2)
      try expectDiskEffects(
        try cluster.inject(requestFromNewLeader, from: 3, to: 2), "S2 receives an entry from a new leader",
        mustSave: true)
    }
  }

  @Test(
    "A change takes one small write and one sync, before a leader sends or applies it", .graded("Figure 2"),
    arguments: [1, 3])
  func ownEntries(servers: Int) {
    lab.examine(servers: servers, link: .fifo) { cluster in
      if servers > 1 { try cluster.elect(1, with: [2]) } else { try cluster.awaitLeader() }
      cluster.dropAll()
      try cluster.accept([UInt8](repeating: 1, count: 10_000), by: 1)

      guard let (result, step) = cluster.simulation.propose(command("a"), to: 1), case .accepted = result else {
        throw Violation(.progress(.proposals), "Expected the leader, S1, to accept a command, but it refused.")
      }
      try expectDiskEffects(step, "The leader accepts a command", mustSave: true, conventions: .all)

      var bytesWritten = 0
      for case .write(.bytes(let bytes, _, _)) in step.effects { bytesWritten += bytes.count }
      try require(
        bytesWritten < 1000, .convention(.cost),
        """
        A leader with a 10,000-byte log accepted a one-byte command. Expected it to write only the new entry, but it \
        wrote \(bytesWritten) bytes.
        """)

      guard servers > 1 else { return }
      // This event changes both the term and the log.
      let request = cluster.appendRequest(Array(cluster.log(1).prefix(1)), after: .origin, term: 1)
      try expectDiskEffects(
        try cluster.inject(request, from: 1, to: 3), "S3 receives an entry from a new term", mustSave: true,
        conventions: .all)
    }
  }

  /// Returns each server's number of writes and syncs so far.
  private func diskOperationCounts(in cluster: Cluster) -> [Int] {
    cluster.servers.map { cluster.simulation.world.disk(of: $0) }.map { $0.writes + $0.syncs }
  }

  @Test("An idle cluster writes nothing", .graded("Figure 2"), arguments: [1, 3])
  func idle(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .electedLeader) { cluster in
      try cluster.commit(command("a"))
      try cluster.run(for: .milliseconds(300))
      let initialCounts = diskOperationCounts(in: cluster)
      try require(
        !initialCounts.contains(0), .safety(.persistBeforeReply),
        "Expected every server to save the committed entry, but at least one wrote nothing.")

      try cluster.run(for: .seconds(2))
      let finalCounts = diskOperationCounts(in: cluster)
      try require(
        initialCounts == finalCounts, .convention(.cost),
        """
        Expected no writes or syncs during two idle seconds, but the counts per server were \
        \(zip(finalCounts, initialCounts).map { $0 - $1 }).
        """)
    }
  }
}

extension Effect {
  /// A short description of the effect, without its payload.
  var kind: String {
    switch self {
    case .send(let message, let receiver): "send \(message.kind) to \(receiver)"
    case .arm(let timer, _): "arm the \(timer) timer"
    case .disarm(let timer): "cancel the \(timer) timer"
    case .write: "write"
    case .sync: "sync"
    case .apply(_, let index): "apply \(index)"
    case .restore: "restore"
    case .takeSnapshot: "take a snapshot"
    case .announce, .reportTransfer: "announce"
    case .respond: "respond"
    }
  }
}
