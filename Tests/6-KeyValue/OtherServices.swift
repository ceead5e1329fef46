import Checkers
import KeyValue
import LabSuite
import Membership
import Persistence
import Simulator
import Testing
import Vocabulary

/// A lock implemented as a state machine. A command is the name of a would-be owner, or empty to release the lock.
struct Lock: StateMachine {
  private(set) var owner: [UInt8] = []
  /// The observed server events. They are not part of the serialized state.
  private(set) var events: [ServerEvent] = []

  init() {}

  init(serialized bytes: [UInt8]) { owner = bytes }

  var serialized: [UInt8] { owner }

  mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    commands.map { name in
      if owner.isEmpty || name.isEmpty { owner = name }
      return owner
    }
  }

  func validationError(for command: [UInt8]) -> String? {
    command.count > 8 ? "a name can have at most eight letters" : nil
  }

  mutating func observe(_ event: ServerEvent) { events.append(event) }
}

/// Tests that the service works with any state machine and any server that supports membership changes.
@Suite("Other services")
struct OtherServices {
  private typealias LockServer = ServiceServer<Lock, ReconfigurableServer>

  /// Advice for a server that keeps serving after it has failed to decode a snapshot.
  private let failedServerAdvice =
    "Check that the server records a failure to decode a snapshot, and that every event handler checks for it."
  private let lab = Lab<LockServer>(lesson: 6)
  private let durableLab = Lab<Durable<LockServer>>(lesson: 6)

  @Test("A lock keeps its single owner after all servers crash", .graded("Figure 1"))
  func lock() {
    durableLab.examine(servers: 3, seeds: 3, covering: .completedCall, .crash) { cluster in
      cluster.add((1...4).map { _ in Client(of: [1, 2, 3]) })
      for client in 1...4 { cluster.call(bytes("c\(client)"), by: ClientID(client)) }
      try cluster.awaitEnd()
      let owners = Set(cluster.calls.map { $0.outcome })
      func hasResult(_ call: Call) -> Bool { if case .done? = call.outcome { true } else { false } }
      try require(
        owners.count == 1, cluster.calls.allSatisfy(hasResult) ? .safety(.linearizability) : .progress(.callsComplete),
        """
        Expected the four clients competing for the lock to see the same owner, but they saw \(owners.count) different \
        outcomes.
        """)

      try cluster.compactAll()
      for id in cluster.servers { try cluster.restart(id) }
      let lateCall = cluster.call(bytes("late"), by: 1)
      let invalidCall = cluster.call(bytes("much too long"), by: 2)
      try cluster.awaitEnd()
      try require(
        cluster.calls[lateCall].outcome == cluster.calls[0].outcome,
        hasResult(cluster.calls[lateCall]) ? .safety(.serviceSnapshot) : .progress(.serviceSnapshot),
        """
        Expected the lock to keep its owner after all servers crashed, with the outcome \
        \(cluster.calls[0].outcome?.description ?? "none"), but got \
        \(cluster.calls[lateCall].outcome?.description ?? "none").
        """)
      guard case .refused? = cluster.calls[invalidCall].outcome else {
        throw Violation(
          .convention(.limits),
          """
          Expected a command with a validation error to be refused, but its outcome is \
          \(cluster.calls[invalidCall].outcome?.description ?? "pending").
          """)
      }
    }
  }

  @Test("The state machine is notified of role changes, configurations and snapshots", .graded("lesson 6"))
  func events() {
    lab.examine(servers: 3, voters: [1, 2, 3], seeds: 2) { cluster in
      let oldLeader = try cluster.awaitLeader()
      let term = cluster.term(oldLeader)
      try cluster.run(for: .milliseconds(200))
      let initialEvents = cluster.simulation.server(oldLeader)?.machine.events ?? []
      let expected: [ServerEvent] = [
        .leadershipGained(term), .configurationCommitted(Configuration(voters: [1, 2, 3])),
      ]
      try require(
        initialEvents == expected, .convention(.notifications),
        """
        Expected \(oldLeader)'s state machine to observe \(expected), but it observed \(initialEvents). \(oldLeader) \
        became leader in term \(term) and committed its configuration.
        """)

      cluster.isolate(oldLeader)
      // This change will not be committed.
      try cluster.change(.remove(ServerID(oldLeader.number % 3 + 1)), at: oldLeader)
      try cluster.awaitLeader(of: cluster.servers.subtracting([oldLeader]))
      cluster.reconnect()
      let newLeader = try cluster.awaitLeader()
      let laterEvents = Array(
        (cluster.simulation.server(oldLeader)?.machine.events ?? []).dropFirst(initialEvents.count))
      let expectedLater: [ServerEvent] = [
        .leadershipLost(term), .followingStarted(FollowedLeader(newLeader, in: cluster.term(newLeader))),
      ]
      try require(
        laterEvents == expectedLater, .convention(.notifications),
        """
        Expected \(oldLeader)'s state machine to observe \(expectedLater), but it observed \(laterEvents). \
        \(oldLeader) was deposed before its membership change was committed.
        """)

      // The new leader's first entry replaces the uncommitted change.
      try cluster.ensureEntryInTerm()
      try cluster.awaitSameLogs(of: cluster.servers)
      try expectSnapshotEvents(of: oldLeader, after: newLeader, in: &cluster)
    }
  }

  /// Checks the events of a follower that saves a snapshot, loses its leader, and restarts from the snapshot.
  private func expectSnapshotEvents(
    of id: ServerID, after leader: ServerID, in cluster: inout CheckedCluster<LockServer>
  ) throws {
    func events(_ cluster: CheckedCluster<LockServer>) -> [ServerEvent] {
      cluster.simulation.server(id)?.machine.events ?? []
    }
    let formerLeader = FollowedLeader(leader, in: cluster.term(leader))
    try cluster.compactAll()
    try cluster.crash(leader)
    try cluster.awaitLeader(of: cluster.servers.subtracting([leader]))

    let observed = events(cluster)
    let snapshotIndex = observed.firstIndex { if case .snapshotSaved = $0 { true } else { false } }
    let endsAfterSnapshot = snapshotIndex.map { observed[$0...].contains(.followingEnded(formerLeader)) } == true
    let endsOnce = observed.count { $0 == .followingEnded(formerLeader) } == 1
    try require(
      endsAfterSnapshot && endsOnce, .convention(.notifications),
      """
      Expected \(id)'s state machine to be notified of a saved snapshot and then of exactly one \
      \(ServerEvent.followingEnded(formerLeader)), but it observed \(observed). \(id) saved a snapshot before its \
      leader crashed.
      """)

    try cluster.restart(id)
    guard case .snapshotLoaded? = events(cluster).first else {
      throw Violation(
        .convention(.notifications),
        """
        Expected \(id)'s state machine to be notified first of a loaded snapshot after the restart, but it observed \
        \(events(cluster)).
        """)
    }
  }

  /// Delivers a request from C7, which the leader appends to its log. `ScriptedService` serves a register, whose
  /// commands replace its value and return the previous one, on a fake Raft server that commits when the test says so.
  private func submit(_ request: Request, to leader: inout ScriptedService) {
    let initialCount = leader.persistent.entries.count
    _ = leader.receive(request, from: 7)
    let added = leader.persistent.entries.count - initialCount
    checkSetup(
      added == 1, "Expected the leader to propose one entry on receiving \(request.summary), but it proposed \(added).")
  }

  @Test("The service depends only on the wrapped server's protocol", .graded("lesson 6"))
  func anyServer() {
    lab.inspect {
      var server = try ScriptedService.leader()
      submit(Request(number: 1, .open), to: &server)
      let sessionResponses = server.commit(through: 1).responses
      try require(
        sessionResponses.map { $0.client } == [7] && sessionResponses[0].response.answer == .opened(1),
        .convention(.callsComplete),
        """
        Expected the answer "session 1" for [C7] once index 1 was committed, but got \
        \(describe(sessionResponses.map { $0.response.answer })) for \(sessionResponses.map { $0.client }).
        """)

      submit(Request(number: 2, .command([5], in: 1)), to: &server)
      let effects = server.commit(through: 2)
      let responses = effects.responses
      let results = responses.map { describe(registerAnswer: $0.response.answer) }
      if case .respond? = effects.first {
        throw Violation(
          .convention(.callsComplete),
          "Expected the response to follow its entry's `.apply` effect, but it came first.",
          advice: "Put a response after the effects that the wrapped server returned.")
      }
      try require(
        responses.map { $0.response.answer } == [.done([0])],
        responses.count > 1
          ? .convention(.callsComplete)
          : .answer(responses.first?.response.answer, insteadOf: .done([0]), .callsComplete),
        """
        Expected the answer [0], but got \
        \(results.isEmpty ? "nothing" : results.joined(separator: ", ")).
        """)
      // The rule `.routes` requires clients to find the leader, so responses list the members.
      try require(
        responses.first?.response.members == [1, 2], .convention(.routes),
        "Expected the response to list the members {S1, S2}, but it lists \(responses.first?.response.members ?? []).")
      try require(
        server.stateMachineSnapshot?.last == 2 && server.status.commitIndex == 2 && server.machine.value == [5],
        server.machine.value == [5] ? .convention(.stateMachineSafety) : .safety(.stateMachineSafety),
        """
        Expected the log to be committed and applied through index 2, with the value [5], but the commit index is \
        \(server.status.commitIndex), `stateMachineSnapshot` ends at \(server.stateMachineSnapshot?.last ?? .zero), \
        and the value is \(server.machine.value).
        """)

      try expectForwarding(by: &server)
    }
  }

  /// Checks that the service reflects the wrapped server's postponements, members and static properties.
  private func expectForwarding(by server: inout ScriptedService) throws {
    // After TimeoutNow, the scripted server postpones every command. `resetPeers` forces a new set of voters.
    _ = server.receive(.timeoutNow(TimeoutNow(term: 3)), from: 2)
    _ = server.resetPeers(to: [1, 3])
    let responses = server.receive(Request(number: 3, .command([6], in: 1)), from: 7).responses
    try require(
      responses.map { $0.response.answer } == [.busy],
      // An earlier copy of the request may have been executed, so a refusal could be false.
      responses.contains(where: \.response.answer.isConclusive) ? .safety(.exactlyOnce) : .convention(.callsComplete),
      """
      Expected the answer \(describe(.busy)) when the wrapped server postpones a command, but got \
      \(describe(responses.map { $0.response.answer })).
      """)
    try require(
      responses.first?.response.members == [1, 3], .convention(.routes),
      """
      Expected the response to list the members {S1, S3} after `resetPeers`, but it lists \
      \(responses.first?.response.members ?? []).
      """)

    try require(
      ScriptedService.holdsStateMachine && ScriptedService.compactsLog && ScriptedService.writesToDisk
        && !StoreServer.writesToDisk, .convention(.notifications),
      """
      Expected `holdsStateMachine`, `compactsLog` and `writesToDisk` to be true around the scripted server, but they \
      are \(ScriptedService.holdsStateMachine), \(ScriptedService.compactsLog) and \(ScriptedService.writesToDisk). \
      Around a server without a disk, `writesToDisk` must be false, and it is \(StoreServer.writesToDisk).
      """,
      advice: "`holdsStateMachine` must be true. `compactsLog` and `writesToDisk` must match the wrapped server.")
  }

  @Test("A request is answered regardless of which event commits its entry", .graded("lesson 6"))
  func anyEvent() {
    lab.inspect {
      var server = try ScriptedService.leader()
      // The scripted server commits its whole log during each of these events. `.1` selects the effects.
      let events: [(name: String, deliver: (inout ScriptedService) -> [Effect])] = [
        ("a compaction", { $0.compact(through: 1, []).1 }), ("a membership change", { $0.change(.add(3)).1 }),
        ("a call to `resetPeers`", { $0.resetPeers(to: [1]).1 }), ("a proposal", { $0.propose([]).1 }),
      ]
      for (offset, name) in tracked(events.map { $0.name }.enumerated()) {
        let number = UInt64(offset) + 1
        submit(Request(number: number, .open), to: &server)
        let answers = events[offset].deliver(&server).responses.map { $0.response.answer }
        try require(
          answers == [.opened(Index(number))],
          .convention(.callsComplete),
          """
          Expected the answer \(describe(.opened(Index(number)))) when \(name) commits the request's entry, but got \
          \(describe(answers)).
          """)
      }

      let snapshotEvents = server.machine.events.filter { if case .snapshotSaved = $0 { true } else { false } }
      try require(
        snapshotEvents.isEmpty, .convention(.notifications),
        """
        Expected no snapshot event, because the wrapped server saved no snapshot, but the state machine observed \
        \(snapshotEvents).
        """)
    }
  }

  @Test("Earlier entries are applied before a snapshot replaces the state", .graded("§7"))
  func snapshot() {
    lab.inspect {
      var server = try ScriptedService.leader()
      submit(Request(number: 1, .open), to: &server)
      let configuration = Configuration(voters: [1, 2, 3])
      let metadata = SnapshotMetadata(last: LogPosition(term: 4, index: 5), configuration: configuration)
      let chunk = InstallSnapshot(
        term: 4, snapshot: metadata, offset: 0, data: try ScriptedService.snapshot(of: [5]), isLast: true)

      let answers = server.receive(.installSnapshot(chunk), from: 2).responses.map { $0.response.answer }
      try require(
        answers == [.opened(1)], .convention(.callsComplete),
        """
        Expected the answer \(describe(.opened(1))), because index 1 was committed before the snapshot was restored, \
        but got \(describe(answers)).
        """)
      try require(
        server.stateMachineSnapshot?.last == 5 && server.machine.value == [5],
        server.machine.value == [5] ? .convention(.serviceSnapshot) : .safety(.serviceSnapshot),
        """
        Expected the snapshot's state, with index 5 and the value [5], but the state has index \
        \(server.stateMachineSnapshot?.last ?? .zero) and the value \(server.machine.value).
        """)

      let events = server.machine.events
      let expected: [ServerEvent] = [
        .snapshotLoaded(through: metadata.last), .configurationCommitted(configuration), .leadershipLost(3),
        .followingStarted(FollowedLeader(2, in: 4)),
      ]
      // Of these events, only the two role changes must be in order.
      let roleChanges = Array(expected.suffix(2))
      try require(
        events.count == expected.count && Set(events) == Set(expected)
          && events.filter(roleChanges.contains) == roleChanges,
        .convention(.notifications),
        "Expected the restored state machine to observe \(expected), but it observed \(events).")
    }
  }

  @Test("A server that receives an unreadable snapshot stops serving", .graded("§7, lesson 6"))
  func failure() {
    lab.inspect {
      var (server, _) = try ScriptedService.boot(
        1, in: Configuration(voters: [1, 2]), settings: Settings(), from: DiskImage())
      let last = LogPosition(term: 1, index: 5)
      let metadata = SnapshotMetadata(last: last, configuration: Configuration(voters: [1, 2]))
      let data = try ScriptedService.snapshot(of: Register.unreadable)
      let chunk = InstallSnapshot(term: 2, snapshot: metadata, offset: 0, data: data, isLast: true)
      _ = server.receive(.installSnapshot(chunk), from: 2)
      guard case .failed? = server.machine.events.first else {
        throw Violation(
          .convention(.notifications),
          """
          S1 received the `stateMachineSnapshot` of a server whose state machine has a value that it refuses to \
          decode. Expected S1's state machine to observe a failure first, but it observed \(server.machine.events).
          """)
      }

      let requests = [Request(number: 1, .open), Request(number: 2, .command([7], in: 6))]
      let entries = try ScriptedService.log(for: requests, in: 2)
      let request = AppendEntries(term: 2, previous: last, entries: entries, commitIndex: 7)
      _ = server.receive(.appendEntries(request), from: 2)
      try require(
        server.machine.value == [0], .convention(.serviceSnapshot),
        "Expected the failed server to execute no commands, but its register changed to \(server.machine.value).",
        advice: failedServerAdvice)

      try expectNoService(of: server)
      try expectVote(after: chunk)
    }
  }

  /// Checks that a failed server still takes part in Raft, so that the other servers can elect a leader.
  private func expectVote(after chunk: InstallSnapshot) throws {
    var (server, _) = try ServiceServer<Register, ReconfigurableServer>.boot(
      1, in: chunk.snapshot.configuration, settings: Settings(), from: DiskImage())
    _ = server.receive(.installSnapshot(chunk), from: 2)
    // Leader stickiness makes a server ignore RequestVote until this timer expires.
    _ = server.timerFired(Timer("stickiness"))
    _ = server.receive(.requestVote(RequestVote(term: 3, last: chunk.snapshot.last)), from: 2)
    try require(
      server.status.vote == 2, .progress(.liveness),
      "Expected the failed server to grant a vote after its stickiness timer had expired, but it did not.",
      advice: "A failed server ignores only its election timer.")
  }

  /// Checks that a failed server starts no election, and that it redirects clients if it is elected anyway.
  private func expectNoService(of server: ScriptedService) throws {
    var server = server
    _ = server.timerFired(.election)
    try require(
      !server.status.isLeader, .convention(.notifications),
      "Expected the failed server not to start an election, but it did.",
      advice: failedServerAdvice)

    // A server can be elected without its own election timer expiring, for example by a leadership transfer.
    _ = server.receive(.requestVoteReply(RequestVote.Reply(term: 3, granted: true)), from: 2)
    try require(
      server.status.isLeader, .progress(.coverage),
      "Expected the scripted server to become leader on receiving a vote, but it did not.",
      advice: "Check that a failed service still passes messages on to the wrapped server.")

    let answer = server.receive(Request(number: 1, .open), from: 1).responses.first?.response.answer
    let isRefused = if case .redirected? = answer { true } else { answer == nil }
    try require(
      answer == .redirected(to: nil), isRefused ? .convention(.routes) : .convention(.notifications),
      """
      Expected the failed server to answer a request with \(describe(.redirected(to: nil))), but it answered \
      \(describe(answer)).
      """,
      advice: failedServerAdvice)
  }
}
