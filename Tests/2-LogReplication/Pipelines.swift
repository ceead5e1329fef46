import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

@Suite("Pipelining and batching")
struct Pipelines {
  private func sizes(_ envelopes: [Envelope], to id: ServerID) -> [Int] {
    envelopes.compactMap { envelope in
      guard envelope.receiver == id, case .appendEntries(let request) = envelope.message else { return nil }
      return request.entries.count
    }
  }

  @Test(
    "The leader pipelines requests until the window is full", .graded("§5.3"),
    arguments: [1, 2, 4])
  func window(width: Int) {
    lab.examine(servers: 3, settings: Settings(replication: ReplicationSettings(window: width)), link: inOrder) {
      cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])
      for number in 1...10 { try cluster.accept(command(number), by: 1) }
      let sent = sizes(cluster.inFlight(.appendEntries), to: 2)
      try require(
        sent.count == width, .convention(sent.count < width ? .replication : .cost),
        """
        S1 accepted ten proposals with a window size of \(width). Expected \(width) request(s) in flight to S2, but \
        got \(sent.count).
        """)
      try cluster.exchange(.appendEntries, from: 1, to: 2)
      let then = sizes(cluster.inFlight(.appendEntries), to: 2)
      try require(
        then.count == width && then.reduce(0, +) == 9, .convention(.replication),
        """
        After the first reply, expected the remaining 9 entries to be in flight in \
        \(width == 1 ? "1 request" : "\(width) requests"), but got requests with entry counts \(then).
        """)
    }
  }

  @Test("Requests respect the configured batch limits", .graded("§5.3"), arguments: [1, 3, 100])
  func batches(entries: Int) {
    let settings = Settings(
      replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: entries, bytes: 2000), window: 2))
    lab.examine(servers: 3, settings: settings, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.replicate(from: 1, to: [2])
      for number in 1...40 { try cluster.accept(Array(repeating: 1, count: [10, 900, 100, 5000][number % 4]), by: 1) }
      if sizes(cluster.inFlight(.appendEntries), to: 2).isEmpty { try cluster.fire(.heartbeat, of: 1) }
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
    lab.examine(servers: servers, seeds: 3, link: inOrder, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let others = cluster.servers.subtracting([leader])
      let before = others.map { cluster.simulation.world.traffic(from: leader, to: $0).bytes }
      let size = 5000
      for number in 1...20 { try cluster.accept(Array(repeating: UInt8(number), count: size), by: leader) }
      try cluster.commit(command("end"))
      for (id, earlier) in zip(others, before) {
        let bytes = cluster.simulation.world.traffic(from: leader, to: id).bytes - earlier
        try require(
          bytes < 20 * size * 13 / 10, .convention(.cost),
          """
          Expected \(leader) to send \(id) fewer than \(20 * size * 13 / 10) bytes for 20 commands of \(size) bytes \
          each, but it sent \(bytes).
          """
        )
      }
    }
  }

  @Test("Every request from a leader to one follower has a unique number", .graded("Figure 2, AppendEntries RPC"))
  func numbers() {
    lab.enforcing(.requestNumbers).examine(servers: 3, seeds: 8) { try $0.proposeUnderFaults() }
    lab.examine(servers: 3, link: inOrder) { cluster in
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
    lab.examine(servers: 3, seeds: 3, link: inOrder, covering: .electedLeader) { cluster in
      let leader = try cluster.awaitLeader()
      let before = cluster.coverage[.message]
      for number in 1...1000 { try cluster.accept(command(number), by: leader) }
      try cluster.commit(command("end"))
      let messages = cluster.coverage[.message] - before
      try require(
        messages < 120, .convention(.cost),
        "Expected 1001 commands to take fewer than 120 messages, but they took \(messages).")
    }
  }

  @Test(
    "A single command takes one request and one reply per follower", .graded("§5.3"), arguments: [2, 3, 5, 7])
  func single(servers: Int) {
    lab.enforcing(.replication).examine(servers: servers, link: inOrder) { cluster in
      let others = cluster.servers.subtracting([1])
      try cluster.startTerm(of: 1, with: others)
      try cluster.replicate(from: 1, to: others)
      let before = cluster.coverage[.message]
      try cluster.accept(command("a"), by: 1)
      // No heartbeat is needed: the leader sends the command at once, and commits it when the replies arrive.
      for id in others { _ = try cluster.converse(1, with: id) }
      try require(
        cluster.commitIndex(1) == 2, .convention(.replication),
        """
        Expected commit index 2 after S1 appended two entries and all messages were delivered, but got \
        \(cluster.commitIndex(1)).
        """)
      let messages = cluster.coverage[.message] - before
      try require(
        messages == 2 * (servers - 1), .convention(messages > 2 * (servers - 1) ? .cost : .replication),
        """
        Expected one command in a cluster of \(servers) servers to take \(2 * (servers - 1)) messages, but it took \
        \(messages).
        """)
    }
  }

  @Test("An idle leader sends only heartbeats, and lab 1's conventions still hold", .graded("§5.2"), arguments: [3, 5])
  func idle(servers: Int) {
    if servers == 3 { scenarios.earlierConventions(Property.ofElections) }
    lab.examine(servers: servers, seeds: 3, covering: .electedLeader) { cluster in
      try cluster.commit(command("a"))
      try cluster.run(for: .milliseconds(300))
      let (messages, bytes) = (cluster.coverage[.message], cluster.coverage.bytes)
      try cluster.run(for: .seconds(2))
      let (sent, size) = (cluster.coverage[.message] - messages, cluster.coverage.bytes - bytes)
      let expected = 2 * (servers - 1) * 40
      try require(
        sent <= expected + 2 * servers, .convention(.cost),
        """
        Expected about \(expected) messages in two idle seconds (40 heartbeats and 40 replies per follower), but got \
        \(sent).
        """
      )
      try require(
        size < sent * 60, .convention(sent == 0 ? .stability : .cost),
        """
        Expected an idle cluster to send heartbeats and replies averaging under 60 bytes, but it sent \(size) bytes in \
        \(sent) messages.
        """)
    }
  }
}
