import Checkers
import LabSuite
import Simulator
import Snapshots
import Testing
import Vocabulary

/// Behaviour tests: a follower receives its leader's snapshot (Figure 13, Receiver implementation). The test plays the
/// leader, S1. S3 has taken the snapshot, which is through 1.5 and is sent in three chunks.
@Suite("Installing")
struct Installing {
  /// S2 holds entries of these terms, committed up to an index.
  private func examine(
    _ terms: [Term] = [], committed: Index = 0, _ story: @escaping (inout Cluster, [Message]) throws -> Void
  ) {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest) { cluster in
      try cluster.start(3)
      try cluster.hand(
        cluster.append(entries([1, 1, 1, 1, 1]), after: .origin, of: 1, committed: 5), from: 1, to: 3)
      try cluster.compact(3)
      try cluster.start(2)
      let request = cluster.append(entries(terms), after: .origin, of: terms.last ?? 1, committed: committed)
      if !terms.isEmpty { try cluster.hand(request, from: 1, to: 2) }
      try story(&cluster, try cluster.chunks(of: 3, in: max(1, terms.last ?? 1)))
    }
  }

  private func expect(_ step: Step, _ outcome: InstallSnapshot.Reply.Outcome, _ story: String) throws {
    try require(
      step.installation == outcome, outcome == .refused ? .staleTerm : .installation,
      "\(story). Expected from S2: \"\(outcome)\". It replies \"\(step.installation?.description ?? "nothing")\".")
  }

  @Test("A follower with an empty log installs the snapshot", .graded("§7, Figure 13"))
  func whole() {
    examine { cluster, chunks in
      try expect(
        try cluster.hand(chunks[0], from: 1, to: 2), .received(last: at(1, 5), bytes: 16), "The first chunk arrives")
      try cluster.expect(2, base: .origin, holding: [], after: "One chunk of three arrived")
      try expect(
        try cluster.hand(chunks[1], from: 1, to: 2), .received(last: at(1, 5), bytes: 32), "The second chunk arrives")
      try expect(try cluster.hand(chunks[2], from: 1, to: 2), .installed(through: 5), "The last chunk arrives")
      try cluster.expect(2, base: at(1, 5), holding: [], after: "All chunks arrived")
      try require(
        cluster.applied(2) == 5, .installation,
        """
        S2 installed a snapshot through 1.5. Expected: its state machine is at index 5. It is at \
        \(cluster.applied(2)).
        """
      )
      try cluster.hand(cluster.append(entries([1], after: 5), after: at(1, 5), of: 1, committed: 6), from: 1, to: 2)
      try cluster.expect(2, base: at(1, 5), holding: [1], after: "Another entry arrived")
    }
  }

  @Test("Chunks arrive twice, in another order, and too early", .graded("Figure 13"))
  func disorder() {
    examine { cluster, chunks in
      let orders = [[1, 0, 0, 2, 1, 0, 1, 2], [2, 2, 1, 0, 1, 1, 2], [0, 2, 1, 0, 2]]
      for order in orders {
        var copy = cluster
        for place in order { try copy.hand(chunks[place], from: 1, to: 2) }
        try copy.expect(2, base: at(1, 5), holding: [], after: "Chunks arrived in the order \(order)")
        let step = try copy.hand(chunks[2], from: 1, to: 2)
        try expect(step, .installed(through: 5), "The snapshot is installed, and its last chunk arrives again")
      }
    }
  }

  @Test("A former leader's chunks are refused, and do not restart the election timer", .graded("§5.1, Figure 13"))
  func oldTerm() {
    examine { cluster, chunks in
      try cluster.hand(cluster.request(of: 2, last: at(1, 5)), from: 3, to: 2)
      for chunk in chunks {
        let step = try cluster.hand(chunk, from: 1, to: 2)
        try expect(step, .refused, "S2 is in term 2, and a chunk of term 1 arrives")
        try require(
          !step.arms(.election), .electionTimer,
          "S2 is in term 2, and a chunk of term 1 arrives. Expected: its election timer goes on. It restarts.")
      }
      try cluster.expect(2, base: .origin, holding: [], after: "A snapshot of an old term arrived")
    }
  }

  @Test("A newer term is adopted with a chunk", .graded("§5.1"))
  func newTerm() {
    examine { cluster, _ in
      try cluster.hand(try cluster.chunks(of: 3, in: 4)[0], from: 1, to: 2)
      try require(
        cluster.term(2) == 4 && cluster.role(2) == .follower(of: 1), .termRule,
        """
        S1 leads term 4 and sends a chunk. Expected: S2 follows S1 in term 4. It is \
        \(cluster.role(2)?.description ?? "down") in term \(cluster.term(2)).
        """)
    }
  }

  @Test("Every chunk of the current leader restarts the election timer", .graded("§5.2; Figure 13, caption"))
  func patience() {
    examine { cluster, chunks in
      for chunk in [chunks[0], chunks[0], chunks[2], chunks[1], chunks[2], chunks[2]] {
        let step = try cluster.hand(chunk, from: 1, to: 2)
        try require(
          step.arms(.election), .electionTimer,
          "S2 receives a chunk of its leader. Expected: its election timer restarts. It goes on.")
      }
    }
  }

  @Test("A follower that holds the snapshot's last entry keeps the entries after it", .graded("§7, Figure 13 (6)"))
  func suffix() {
    examine([1, 1, 1, 1, 1, 1, 1], committed: 2) { cluster, chunks in
      let step = try cluster.hand(chunks[0], from: 1, to: 2)
      try expect(step, .installed(through: 5), "S2's log ends at 1.7, and a chunk of a snapshot through 1.5 arrives")
      for chunk in chunks { try cluster.hand(chunk, from: 1, to: 2) }
      try require(
        cluster.terms(2) == [1, 1, 1, 1, 1, 1, 1], .durability,
        """
        S2 has acknowledged 7 entries, and receives a snapshot through 1.5. Expected: it holds all 7. It holds \
        \(cluster.terms(2).count).
        """)
      try require(
        cluster.commitIndex(2) == 5 && cluster.applied(2) == 5, .replication,
        """
        S2 holds 7 entries, and receives a snapshot through 1.5. Expected: it commits and applies up to 5. It has \
        committed up to \(cluster.commitIndex(2)) and applied up to \(cluster.applied(2)).
        """)
    }
  }

  @Test("A state machine never goes back to an older snapshot", .graded("§7"), arguments: [5, 6, 7])
  func back(committed: Int) {
    examine([1, 1, 1, 1, 1, 1, 1], committed: Index(UInt64(committed))) { cluster, chunks in
      for chunk in chunks {
        try expect(
          try cluster.hand(chunk, from: 1, to: 2), .installed(through: 5),
          "S2 has committed up to \(committed), and a chunk of a snapshot through 1.5 arrives")
      }
      try require(
        cluster.commitIndex(2) == Index(UInt64(committed)) && cluster.applied(2) == Index(UInt64(committed)),
        .stateMachineSafety,
        """
        S2 has committed and applied up to \(committed), and receives a snapshot through 1.5. Expected: it stays \
        there. It has committed up to \(cluster.commitIndex(2)) and applied up to \(cluster.applied(2)).
        """)
      try cluster.compact(2)
      for chunk in chunks { try cluster.hand(chunk, from: 1, to: 2) }
      try require(
        cluster.base(2).index.place == committed, .compaction,
        """
        S2's log begins after \(committed), and a snapshot through 1.5 arrives. Expected: that stays so. It begins \
        after \(cluster.base(2)).
        """)
    }
  }

  @Test("A snapshot replaces all entries of a log that conflicts with it", .graded("§7, Figure 13 (7)"))
  func conflict() {
    lab.examine(servers: 3, absent: [1, 2, 3], settings: onRequest) { cluster in
      try cluster.start(2)
      try cluster.hand(cluster.append(entries([1, 1]), after: .origin, of: 1, committed: 1), from: 1, to: 2)
      try cluster.hand(cluster.append(entries([2, 2, 2, 2, 2], after: 1), after: at(1, 1), of: 2), from: 1, to: 2)
      try cluster.start(3)
      let others = cluster.append(entries([1, 3, 3, 3]), after: .origin, of: 3, committed: 4)
      try cluster.hand(others, from: 1, to: 3)
      try cluster.compact(3)
      for chunk in try cluster.chunks(of: 3, in: 3) { try cluster.hand(chunk, from: 1, to: 2) }
      try cluster.expect(
        2, base: at(3, 4), holding: [], after: "S2 held entries of term 2, and installed a snapshot through 3.4")
    }
  }

  @Test("The chunks of two leaders are not put together", .graded("Figure 13"))
  func half() {
    examine { cluster, chunks in
      try cluster.hand(chunks[0], from: 1, to: 2)
      try cluster.hand(chunks[1], from: 1, to: 2)
      let others = try cluster.chunks(of: 3, in: 2)
      let step = try cluster.hand(others[2], from: 3, to: 2)
      try expect(
        step, .received(last: at(1, 5), bytes: 0),
        "Two chunks of S1 arrived, and then the third of S3, which leads the next term")
      for (chunk, bytes) in zip(others.dropLast(), [16, 32]) {
        try expect(
          try cluster.hand(chunk, from: 3, to: 2), .received(last: at(1, 5), bytes: bytes),
          "S3 sends its snapshot from the beginning")
      }
      try expect(try cluster.hand(others[2], from: 3, to: 2), .installed(through: 5), "All chunks of S3 arrived")
    }
  }

  @Test("The chunks of two snapshots are not put together", .graded("Figure 13"))
  func two() {
    examine { cluster, old in
      try cluster.hand(cluster.append(entries([1, 1], after: 5), after: at(1, 5), of: 1, committed: 7), from: 1, to: 3)
      try cluster.compact(3)
      let new = try cluster.chunks(of: 3, in: 1)
      try cluster.hand(old[0], from: 1, to: 2)
      try expect(
        try cluster.hand(new[1], from: 1, to: 2), .received(last: at(1, 7), bytes: 0),
        "The first chunk of a snapshot through 1.5 arrived, and then the second of one through 1.7")
      try cluster.hand(new[0], from: 1, to: 2)
      try cluster.hand(new[1], from: 1, to: 2)
      try expect(
        try cluster.hand(new[2], from: 1, to: 2), .installed(through: 7), "All chunks of the newer snapshot arrived")
      try expect(
        try cluster.hand(old[2], from: 1, to: 2), .installed(through: 5),
        "The last chunk of the older snapshot arrives late")
      try cluster.expect(2, base: at(1, 7), holding: [], after: "The newer snapshot was installed")
    }
  }

  @Test("A slow state machine restores the snapshot after the entries before it", .graded("§7"))
  func slow() {
    examine { cluster, _ in
      cluster.world { $0.setApplyTime(.milliseconds(30) ... .milliseconds(30), of: 2) }
      try cluster.hand(cluster.append(entries([1, 1]), after: .origin, of: 1, committed: 2), from: 1, to: 2)
      for chunk in try cluster.chunks(of: 3, in: 1) { try cluster.hand(chunk, from: 1, to: 2) }
      for _ in 1...5 {
        try cluster.run(for: .milliseconds(30))
        try cluster.hand(cluster.append([], after: .origin, of: 1), from: 1, to: 2)
      }
      try require(
        cluster.applied(2) == 5, .installation,
        """
        S2 installed a snapshot through 1.5. Expected: its state machine is at index 5. It is at \
        \(cluster.applied(2)).
        """
      )
    }
  }

  @Test("A half-received snapshot does not outlive its leader", .graded("Figure 13"))
  func leaderIsGone() {
    examine { cluster, chunks in
      guard let fresh = cluster.simulation.server(2) else { return }
      // Only the bytes of the snapshot differ, so that a server may count what it receives.
      let servers = [UInt8(1), 2].map { byte in
        var server = fresh
        for case .installSnapshot(let chunk) in chunks.dropLast() {
          let other = InstallSnapshot(
            term: chunk.term, number: chunk.number, snapshot: chunk.snapshot, offset: chunk.offset,
            data: chunk.data.map { _ in byte }, isLast: chunk.isLast)
          _ = server.receive(.installSnapshot(other), from: 1)
        }
        _ = server.receive(cluster.append([], after: .origin, of: 2), from: 3)
        return server
      }
      try require(
        servers[0] == servers[1], .installation,
        """
        S2 received two of three chunks of the leader of term 1, and then a heartbeat of the leader of term 2. \
        Expected: the chunks are dropped. S2's state still depends on their bytes.
        """,
        advice: "When can the chunks that have arrived no longer be of use, and where are they dropped?")
    }
  }
}
