import Checkers
import KeyValue
import LabSuite
import Membership
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite.
@Suite("Safety")
struct Safety {
  private let scenarios = Scenarios(lab.checkingOnlySafety)

  @Test("Lab 1's elections are still safe", .graded("§5.2"))
  func elections() { scenarios.inheritedElections() }

  @Test("Lab 2's replication is still safe", .graded("§5.3, §5.4"))
  func replication() { scenarios.inheritedReplication() }

  @Test("Every command has the right effect on every value, twice, and after a snapshot", .graded("lesson 6"))
  func commands() {
    lab.inspect {
      // `smallCases` pairs every kind of command with a few values that its key may have.
      for (stored, command) in tracked(smallCases(key: "") + smallCases(key: "a")) {
        var store = Store()
        var value = stored
        _ = store.apply(stored.map { [StoreCommand.put(command.key, $0).bytes] } ?? [])
        for next in [command, .get(command.key), command, .get(command.key)] {
          let previousValue = StoreResult.value(value)
          let expected = next.expectedResult(given: value)
          value = next.expectedValue(given: value)
          let found = store.apply([next.bytes]).first.flatMap { try? StoreResult($0) }
          try require(
            found == expected, [nil, .notUnderstood, .tooLong].contains(found) ? .progress(.store) : .safety(.store),
            """
            The key "\(command.key)" should have \(describe(.result(previousValue))), in a store that may have been \
            restored from a snapshot. Expected \(describe(next)) to return \(describe(.result(expected))), but got \
            \(found.map { describe(.result($0)) } ?? "no result").
            """)
          store = try Store(serialized: store.serialized)
        }
      }
    }
  }

  @Test("A snapshot keeps many keys, and the longest keys and values", .graded("§7"))
  func limits() {
    lab.inspect {
      // Each "é" takes two bytes.
      let longestKey = String(repeating: "é", count: StoreCommand.maxKeyLength / 2)
      // Each key with the size of its value.
      let sizes = (0...256).map { ("\($0)", $0 % 2) } + [("\0", 256), (longestKey, StoreCommand.maxValueLength)]
      var store = Store()
      _ = store.apply(sizes.map { StoreCommand.put($0, Array(repeating: 255, count: $1)).bytes })
      var restored = try? Store(serialized: store.serialized)

      for (key, size) in sizes {
        let get = [StoreCommand.get(key).bytes]
        let result = store.apply(get).first ?? []
        try require(!result.isEmpty, .progress(.store), "Expected a get to return a result, but it returned nothing.")
        let name = key == longestKey ? "the longest key" : "the key \(key.debugDescription)"
        checkSetup(
          result.count == 1 + size,
          """
          Expected a get of \(name) to return a result of \(1 + size) bytes after a put of \(size) bytes, but the \
          result has \(result.count).
          """)
        let restoredResult = restored?.apply(get).first
        try require(
          restoredResult?[...].hasSameBytes(as: result[...]) == true, .safety(.serviceSnapshot),
          """
          A store received \(sizes.count) puts, including a value of \(size) bytes for \(name). Expected to find that \
          value after restoring a snapshot, but \
          \(restored == nil ? "the snapshot cannot be read" : "it is different").
          """)
      }
    }
  }

  @Test("The state machine is up to date after any event, because lab 8 reads it directly", .graded("thesis §6.4"))
  func currentState() {
    let heartbeat = AppendEntries(term: 4, previous: LogPosition(term: 3, index: 2), commitIndex: 2)
    // `ScriptedService` wraps a fake Raft server, which commits its log during each of these events. `handle` runs an
    // operation on that server, and `.1` selects the effects.
    let events: KeyValuePairs<String, (inout ScriptedService) -> [Effect]> = [
      "`receive`": { $0.commit(through: 2) }, "`compact`": { $0.compact(through: 1, []).1 },
      "the event that deposed it": { $0.receive(.appendEntries(heartbeat), from: 2) },
      "`handle`": { $0.handle { $0.change(.add(3)) }.1 },
    ]
    lab.inspect {
      var leader = try ScriptedService.leader()
      _ = leader.receive(Request(number: 1, .open), from: 1)
      if case .opened(let session)? = leader.commit(through: 1).responses.first?.response.answer {
        _ = leader.receive(Request(number: 2, .command([5], in: session)), from: 1)
      }
      try require(
        leader.status.last.index == 2, .progress(.callsComplete),
        "Expected an entry for each of two requests, but the log ends at index \(leader.status.last.index).")

      var values: [(event: String, value: [UInt8])] = []
      for (name, event) in events {
        var server = leader
        _ = event(&server)
        if server.status.commitIndex == 2 { values.append((name, server.machine.value)) }
      }

      // A service that executes nothing is unfinished, not unsafe.
      let executesCommands = values.contains { $0.value == [5] }
      for (name, value) in values {
        try require(
          value == [5], executesCommands ? .safety(.stateMachineSafety) : .progress(.callsComplete),
          """
          The wrapped server committed a command during \(name). Expected `machine` to have the value [5], but it has \
          \(value). In lab 8, a read would miss that command.
          """)
      }
    }
  }

  @Test("A retry never runs again, whatever its result was and whether or not that was cached", .graded("thesis §6.3"))
  func retries() {
    lab.inspect {
      for resultSize in [0, 1, 100] {
        var initialServer = try SoleServer<Submitted<StoreServer>>(SessionLimits(resultSize: resultSize))
        let session = try initialServer.openSession()
        let otherSession = try initialServer.openSession()
        for (stored, command) in smallCases(key: "a") {
          var server = initialServer
          try server.expectOneExecution(of: command, on: stored, in: session, observedIn: otherSession)
        }
      }
    }
  }

  @Test("Empty commands and results run once, even after thousands of retries", .graded("thesis §6.3"))
  func emptyValues() {
    lab.inspect {
      var server = try SoleServer<ServiceServer<Register, ReconfigurableServer>>()
      let session = try server.openSession()
      // Lab 8's reads leave gaps between the request numbers.
      let commands: [(number: UInt64, value: [UInt8], retries: Int)] = [(2, [], 1), (300, [1], 2000), (1 << 40, [], 1)]
      for (number, value, retries) in commands {
        let request = Request(number: number, .command(value, in: session))
        let result = try server.result(of: request)
        for retry in 0...retries {
          if retry == retries { try server.restartFromSnapshot() }
          let earlierBatches = server.service.machine.batches.count
          let answer = server.answer(to: request)
          let hasRun = server.service.machine.batches[earlierBatches...].contains { $0 != 0 }
          try require(
            !hasRun && (answer == .done(result) || answer?.isConclusive != true), .safety(.exactlyOnce),
            """
            The command \(value) with number \(number) returned \(result). Expected retry \(retry + 1) neither to run \
            nor to get another result. It \(hasRun ? "ran again" : "did not run"), and the answer is \
            \(describe(registerAnswer: answer)).
            """)
        }
      }
    }
  }

  @Test("A snapshot replaces all of a server's state, whatever that was", .graded("§7, thesis §6.3"))
  func snapshots() {
    lab.inspect {
      // A leader's log with a snapshot after each request. A follower applies the log up to one snapshot, and then
      // installs a later one.
      let leaderRecord = try ServiceHistory()
      for (applied, installed) in leaderRecord.pairs {
        try leaderRecord.expectSameStates(applying: applied, installing: installed)
      }
    }
  }

  @Test("No sequence of timeouts and responses makes the client repeat a command or misreport it", .graded("§8"))
  func clientEvents() {
    lab.inspect {
      for attempts in [1, 2, nil] { try PendingCall(attempts: attempts).tryEverySequence(ofLength: 3) }
    }
  }

  @Test("Each client gets its own result when the leader changes while it waits", .graded("§8"))
  func takeovers() {
    scenarios.lab.examine(servers: 3, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      cluster.addClients(2)
      for client in cluster.clients { _ = try cluster.result(of: .get("a"), by: client) }

      for interrupt in [overwriteRequests, pileUpRequests, readAtOldLeader] {
        try cluster.checkSafetyOnCopy { cluster in
          try interrupt(&cluster)
          try cluster.heal()
          try cluster.run(for: .milliseconds(200))
          try cluster.expectLinearizable()
          _ = try cluster.result(of: .get("a"))
          try cluster.expectLinearizable()
        }
      }
    }
  }

  /// Two requests wait at S1. The next leader puts its no-op in the first one's place, and its retry in the second's.
  private func overwriteRequests(in cluster: inout CheckedCluster<Submitted<StoreServer>>) throws {
    cluster.isolate(1)
    for client in cluster.clients {
      cluster.world { $0.cutOff(client, from: [2, 3]) }
      cluster.call(.append("a", bytes("\(client)")), by: client)
      try cluster.run(for: .milliseconds(10))
    }
    let leader = try cluster.awaitLeader(of: [2, 3])
    let count = cluster.log(leader).count
    cluster.world { $0.reconnect(ClientID(1), to: [leader]) }
    _ = try cluster.run(until: { $0.log(leader).count > count }, within: .seconds(10))
    cluster.world { $0.cutOff(ClientID(1), from: [leader]) }
    try cluster.commitLog(of: leader, with: ServerSet([2, 3]).subtracting([leader]))

    // S1 learns of the new term and of its commits from a single message.
    cluster.dropAll()
    cluster.reconnect()
    try cluster.fire(.heartbeat, of: leader)
    try cluster.deliverMessages(within: cluster.servers)
    try cluster.run(for: .milliseconds(10))
  }

  /// Two requests wait at a new leader, which then commits them together with its no-op.
  private func pileUpRequests(in cluster: inout CheckedCluster<Submitted<StoreServer>>) throws {
    try cluster.crash(1)
    try cluster.winTerm(for: 2, with: [3])
    try cluster.crash(3)
    for (client, command) in zip(cluster.clients, [StoreCommand.get("a"), .append("a", [1])]) {
      let count = cluster.log(2).count
      cluster.call(command, by: client)
      _ = try cluster.run(until: { $0.log(2).count > count }, within: .seconds(10))
    }
  }

  /// The next leader completes a write, and a get then reaches only S1.
  private func readAtOldLeader(in cluster: inout CheckedCluster<Submitted<StoreServer>>) throws {
    cluster.isolate(1)
    try cluster.winTerm(for: 2, with: [3])
    _ = try cluster.result(of: .put("a", [1]), by: 1)
    cluster.call(.get("a"), by: 2)
    try cluster.run(for: .milliseconds(10))
  }

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("Figure 3"))
  func adversary() { lab.auditing(.service).attack([3: 12, 1: 20]) }
}
