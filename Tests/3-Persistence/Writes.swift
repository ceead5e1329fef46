import Checkers
import LabSuite
import LogReplication
import Persistence
import Simulator
import Testing
import Vocabulary

/// The order of a durable server's effects.
@Suite("Writes")
struct Writes {
  /// Requires a write and a sync before every message and every applied entry, or neither, if there is no record.
  private func expectWrittenFirst(_ step: Step, _ story: String, records: Bool) throws {
    let writes = step.effects.indices.filter { if case .write = step.effects[$0] { true } else { false } }
    let syncs = step.effects.indices.filter { step.effects[$0] == .sync }
    let messages = step.effects.indices.filter {
      switch step.effects[$0] {
      case .send, .apply: true
      default: false
      }
    }
    try require(
      (writes.count, syncs.count) == (records ? (1, 1) : (0, 0)),
      records && (writes.isEmpty || syncs.isEmpty) ? .persistBeforeReply : .cost,
      """
      \(story): expected \(records ? "one write and one sync" : "no write and no sync"), got \(writes.count) and \
      \(syncs.count).
      """)
    guard let write = writes.last, let sync = syncs.last else { return }
    try require(
      write < sync && (messages.first.map { sync < $0 } ?? true), .persistBeforeReply,
      """
      \(story): expected the write, then the sync, then messages and applied entries; got \
      \(step.effects.map(\.kind).joined(separator: ", ")).
      """
    )
  }

  @Test("A vote is synced before the reply; a refusal writes nothing", .graded("Figure 2"))
  func votes() {
    lab.examine(servers: 3, absent: [1, 3]) { cluster in
      let first = try cluster.hand(cluster.request(of: 1, last: .origin), from: 1, to: 2)
      try expectWrittenFirst(first, "A vote is granted", records: true)
      let again = try cluster.hand(cluster.request(of: 1, last: .origin), from: 1, to: 2)
      try expectWrittenFirst(again, "The same vote is granted again", records: false)
      let refused = try cluster.hand(cluster.request(of: 1, last: .origin), from: 3, to: 2)
      try expectWrittenFirst(refused, "A vote is refused", records: false)
      let newer = try cluster.hand(cluster.reply(.refused, of: 5), from: 3, to: 2)
      try expectWrittenFirst(newer, "A newer term is received", records: true)
    }
  }

  @Test("A candidate's term and vote are synced before its requests", .graded("Figure 2"))
  func candidates() {
    lab.examine(servers: 3, absent: [2, 3]) { cluster in
      try expectWrittenFirst(try cluster.campaign(1), "An election starts", records: true)
    }
  }

  @Test("Entries are synced before they are acknowledged, and written once", .graded("Figure 2"))
  func entriesFirst() {
    lab.examine(servers: 3, absent: [1, 3]) { cluster in
      let two = cluster.append(entries([1, 1]), after: .origin, of: 1)
      try expectWrittenFirst(
        try cluster.hand(two, from: 1, to: 2), "Two entries of a new term are received", records: true)
      try expectWrittenFirst(
        try cluster.hand(two, from: 1, to: 2), "Two entries are received a second time", records: false)
      let heartbeat = cluster.append([], after: at(1, 2), of: 1, committed: 2)
      try expectWrittenFirst(
        try cluster.hand(heartbeat, from: 1, to: 2), "A heartbeat commits all entries", records: false)
      let gap = cluster.append(entries([1], after: 8), after: at(1, 8), of: 1)
      try expectWrittenFirst(try cluster.hand(gap, from: 1, to: 2), "Entries after a gap are received", records: false)
      let other = cluster.append(entries([2], after: 2), after: at(1, 2), of: 2)
      try expectWrittenFirst(try cluster.hand(other, from: 3, to: 2), "A new leader's entry is received", records: true)
    }
  }

  @Test(
    "A leader's own entries are synced before it sends or applies them", .graded("Figure 2"), arguments: [1, 3])
  func ownEntries(servers: Int) {
    lab.examine(servers: servers, link: inOrder) { cluster in
      if servers > 1 { try cluster.elect(1, with: [2]) }
      cluster.dropAll()
      try cluster.accept([UInt8](repeating: 1, count: 10_000), by: 1)
      let before = cluster.simulation.world.disk(of: 1)
      guard let (answer, step) = cluster.simulation.propose(command("a"), to: 1), case .accepted = answer else {
        throw Violation(.proposals, "S1 leads, and does not accept a command.")
      }
      try expectWrittenFirst(step, "A leader accepts a command", records: true)
      let size = step.effects.reduce(0) { size, effect in
        if case .write(.bytes(let bytes, _, _)) = effect { size + bytes.count } else { size }
      }
      try require(
        size < 1000, .cost,
        """
        A leader holds 10,000 bytes, and accepts a command of one byte. Expected: it writes what is new. It writes \
        \(size) bytes.
        """)
      let after = cluster.simulation.world.disk(of: 1)
      try require(
        after.writes == before.writes + 1 && after.syncs == before.syncs + 1, .cost,
        "A command takes one write and one sync, not \(after.writes - before.writes) and \(after.syncs - before.syncs)."
      )
    }
  }

  @Test("An idle cluster writes nothing", .graded("Figure 2"), arguments: [1, 3])
  func idle(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .electedLeader) { cluster in
      try cluster.commit(command("a"))
      try cluster.run(for: .milliseconds(300))
      let before = cluster.servers.map { cluster.simulation.world.disk(of: $0).writes }
      try require(!before.contains(0), .persistBeforeReply, "An entry is committed, and a server has written nothing.")
      try cluster.run(for: .seconds(2))
      let after = cluster.servers.map { cluster.simulation.world.disk(of: $0).writes }
      try require(
        before == after, .cost, "In two idle seconds the servers made \(zip(after, before).map { $0 - $1 }) writes.")
    }
  }
}

extension Effect {
  /// What the effect does, without what it does it with.
  var kind: String {
    switch self {
    case .send(let message, let receiver): "send \(message.kind) to \(receiver)"
    case .arm(let timer, _): "start the \(timer) timer"
    case .disarm(let timer): "stop the \(timer) timer"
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
