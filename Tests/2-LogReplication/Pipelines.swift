import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Tests how efficiently a leader replicates (thesis §10.2.2).
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Pipelining and batching")
struct Pipelines {
  /// Returns the number of entries in each AppendEntries request to the given server.
  private func entryCounts(of envelopes: [Envelope], to id: ServerID) -> [Int] {
    envelopes.compactMap { envelope in
      guard envelope.receiver == id, case .appendEntries(let request) = envelope.message else { return nil }
      return request.entries.count
    }
  }

  @Test(
    "The leader pipelines requests until the window is full", .graded("§5.3"),
    arguments: [1, 2, 4])
  func window(width: Int) {
    lab.examine(servers: 3, settings: Settings(replication: ReplicationSettings(window: width)), link: .fifo) {
      cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])

      for number in 1...10 { try cluster.accept(command(number), by: 1) }
      let initialCounts = entryCounts(of: cluster.inFlight(.appendEntries), to: 2)
      try require(
        initialCounts.count == width, .convention(initialCounts.count < width ? .replication : .cost),
        """
        S1 accepted ten proposals with a window size of \(width). Expected \(width) request(s) in flight to S2, but \
        got \(initialCounts.count).
        """)

      try cluster.exchange(.appendEntries, from: 1, to: 2)
      let countsAfterReply = entryCounts(of: cluster.inFlight(.appendEntries), to: 2)
      try require(
        countsAfterReply.count == width && countsAfterReply.reduce(0, +) == 9, .convention(.replication),
        """
        After the first reply, expected the remaining 9 entries to be in flight in \
        \(width == 1 ? "1 request" : "\(width) requests"), but got requests with entry counts \(countsAfterReply).
        """)
    }
  }

  @Test("Requests respect the configured batch limits", .graded("§5.3"), arguments: [1, 3, 100])
  func batches(entries: Int) {
    let settings = Settings(
      replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: entries, bytes: 2000), window: 2))
    lab.examine(servers: 3, settings: settings, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])

      let commandSizes = [10, 900, 100, 5000]
      for number in 1...40 { try cluster.accept(Array(repeating: 1, count: commandSizes[number % 4]), by: 1) }
      if entryCounts(of: cluster.inFlight(.appendEntries), to: 2).isEmpty { try cluster.fire(.heartbeat, of: 1) }

      while let envelope = cluster.inFlight(.appendEntries).first(where: { $0.receiver == 2 }) {
        guard case .appendEntries(let request) = envelope.message else { continue }
        let bytes = request.entries.reduce(0) { $0 + $1.size }
        try require(
          request.entries.count <= entries, .convention(.cost),
          "Expected the number of entries in a request to be at most \(entries), but got \(request.entries.count).")
        try require(
          bytes <= 2000 || request.entries.count == 1, .convention(.cost),
          "Expected a request with several entries to carry at most 2000 bytes, but it carries \(bytes).")
        try cluster.exchange(.appendEntries, from: 1, to: 2)
      }
      try cluster.commitLog(of: 1, with: [2])
    }
  }

  @Test("Each command is sent to each follower once", .graded("§5.3"), arguments: [3, 5])
  func bytes(servers: Int) {
    lab.examine(servers: servers, seeds: 3, link: .fifo, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let others = cluster.servers.subtracting([leader])
      let initialByteCounts = others.map { cluster.simulation.world.traffic(from: leader, to: $0).bytes }
      let commandSize = 5000
      for number in 1...20 { try cluster.accept(Array(repeating: UInt8(number), count: commandSize), by: leader) }
      try cluster.commit(command("end"))

      // Allow 30% for headers and heartbeats.
      let maxBytes = 20 * commandSize * 13 / 10
      for (id, initialBytes) in zip(others, initialByteCounts) {
        let bytes = cluster.simulation.world.traffic(from: leader, to: id).bytes - initialBytes
        try require(
          bytes < maxBytes, .convention(.cost),
          """
          Expected \(leader) to send \(id) fewer than \(maxBytes) bytes for 20 commands of \(commandSize) bytes \
          each, but it sent \(bytes).
          """
        )
      }
    }
  }

  @Test("Every request from a leader to one follower has a unique number", .graded("Figure 2, AppendEntries RPC"))
  func numbers() {
    // First check the rule under random faults, and then with a fixed schedule.
    lab.enforcing(.requestNumbers).examine(servers: 3, seeds: 8) { try $0.proposeUnderFaults() }

    lab.examine(servers: 3, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.fire(.heartbeat, of: 1)
      for letter in ["a", "b"] { try cluster.accept(command(letter), by: 1) }
      try cluster.fire(.heartbeat, of: 1)

      for follower: ServerID in [2, 3] {
        let numbers = cluster.inFlight(.appendEntries).filter { $0.receiver == follower }.compactMap { envelope in
          if case .appendEntries(let request) = envelope.message { request.number } else { nil }
        }
        try require(
          !numbers.isEmpty && Set(numbers).count == numbers.count,
          .convention(numbers.isEmpty ? .replication : .requestNumbers),
          "Expected requests to \(follower) in flight, each with a unique number, but got \(numbers).")
      }
    }
  }

  @Test("A burst of commands is batched into a few requests", .graded("§5.3"))
  func burst() {
    lab.examine(servers: 3, seeds: 3, link: .fifo, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      // `coverage` counts the events of the run.
      let countAtStart = cluster.coverage[.message]
      for number in 1...1000 { try cluster.accept(command(number), by: leader) }
      try cluster.commit(command("end"))
      let messageCount = cluster.coverage[.message] - countAtStart
      try require(
        messageCount < 120, .convention(.cost),
        "Expected 1001 commands to take fewer than 120 messages, but they took \(messageCount).")
    }
  }

  @Test(
    "A single command takes one request and one reply per follower", .graded("§5.3"), arguments: [2, 3, 5, 7])
  func single(servers: Int) {
    lab.enforcing(.replication).examine(servers: servers, link: .fifo) { cluster in
      let others = cluster.servers.subtracting([1])
      try cluster.startTerm(of: 1, with: others)
      try cluster.replicate(from: 1, to: others)

      let countAtStart = cluster.coverage[.message]
      try cluster.accept(command("a"), by: 1)
      // No heartbeat is needed: the leader sends the command at once, and commits it when the replies arrive.
      for id in others { _ = try cluster.exchangeAppendEntries(between: 1, and: id) }
      try require(
        cluster.commitIndex(1) == 2, .convention(.replication),
        """
        Expected commit index 2 after S1 appended two entries and all messages were delivered, but got \
        \(cluster.commitIndex(1)).
        """)

      let messageCount = cluster.coverage[.message] - countAtStart
      let expected = 2 * (servers - 1)
      try require(
        messageCount == expected, .convention(messageCount > expected ? .cost : .replication),
        """
        Expected one command in a cluster of \(servers) servers to take \(expected) messages, but it took \
        \(messageCount).
        """)
    }
  }

  @Test("An idle leader sends only heartbeats, and lab 1's conventions still hold", .graded("§5.2"), arguments: [3, 5])
  func idle(servers: Int) {
    // Check lab 1's conventions once, under random faults and with late messages.
    if servers == 3 { scenarios.earlierConventions(Property.electionRules) }
    lab.examine(servers: servers, seeds: 3, covering: .electedLeader) { cluster in
      try cluster.commit(command("a"))
      try cluster.run(for: .milliseconds(300))

      let coverageAtStart = cluster.coverage
      try cluster.run(for: .seconds(2))
      let messageCount = cluster.coverage[.message] - coverageAtStart[.message]
      let byteCount = cluster.coverage.bytes - coverageAtStart.bytes

      let expected = 2 * (servers - 1) * 40
      try require(
        messageCount <= expected + 2 * servers, .convention(.cost),
        """
        Expected about \(expected) messages in two idle seconds (40 heartbeats and 40 replies per follower), but got \
        \(messageCount).
        """
      )
      try require(
        byteCount < messageCount * 60, .convention(messageCount == 0 ? .stability : .cost),
        """
        Expected an idle cluster to send heartbeats and replies averaging under 60 bytes, but it sent \(byteCount) \
        bytes in \(messageCount) messages.
        """)
    }
  }
}
