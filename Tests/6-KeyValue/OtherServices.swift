import Checkers
import KeyValue
import LabSuite
import Membership
import Persistence
import Simulator
import Testing
import Vocabulary

/// A lock, as a state machine: its command is the name of the new owner, or empty to release the lock.
struct Lock: StateMachine {
  private(set) var owner: [UInt8] = []
  /// The events of the server, which are not part of the serialized state.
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
    command.count > 8 ? "a name has at most eight letters" : nil
  }

  mutating func observe(_ event: ServerEvent) { events.append(event) }
}

/// A service takes any state machine, and any server whose membership can change.
@Suite("Other services")
struct OtherServices {
  private typealias LockServer = ServiceServer<Lock, ReconfigurableServer>

  private let failing = "Does the server remember that it could not read a snapshot, and which events check that?"
  private let lab = Lab<LockServer>(lesson: 6)
  private let durableLab = Lab<Durable<LockServer>>(lesson: 6)

  @Test("A lock has one owner, also after all servers have crashed", .graded("Figure 1"))
  func lock() {
    durableLab.examine(servers: 3, seeds: 3, covering: .completedCall, .crash) { cluster in
      cluster.add((1...4).map { _ in Client(of: [1, 2, 3]) })
      for client in 1...4 { cluster.call(bytes("c\(client)"), by: ClientID(client)) }
      try cluster.awaitEnd()
      let owners = Set(cluster.calls.map { $0.outcome })
      try require(
        owners.count == 1, .linearizability,
        "Four clients request the lock, and all should learn of the same owner. They learn of \(owners.count).")
      try cluster.compactAll()
      for id in cluster.servers { try cluster.restart(id) }
      cluster.call(bytes("late"), by: 1)
      cluster.call(bytes("much too long"), by: 2)
      try cluster.awaitEnd()
      try require(
        cluster.calls[4].outcome == cluster.calls[0].outcome, .serviceSnapshot,
        """
        After a crash of all servers the lock should have the same owner. Expected: \
        \(cluster.calls[0].outcome?.description ?? "none"). The outcome is \
        \(cluster.calls[4].outcome?.description ?? "none").
        """)
      guard case .refused? = cluster.calls[5].outcome else {
        throw Violation(
          .limits,
          """
          The command has a validation error, so the call should be refused. Its outcome is \
          \(cluster.calls[5].outcome?.description ?? "none").
          """)
      }
    }
  }

  @Test("The state machine observes leaders, committed configurations and snapshots", .graded("lesson 6"))
  func events() {
    lab.examine(servers: 3, voters: [1, 2, 3], seeds: 2) { cluster in
      let old = try cluster.awaitLeader()
      let term = cluster.term(old)
      try cluster.run(for: .milliseconds(200))
      let beginning = cluster.simulation.server(old)?.machine.events ?? []
      let expected: [ServerEvent] = [
        .leadershipGained(term), .configurationCommitted(Configuration(voters: [1, 2, 3])),
      ]
      try require(
        beginning == expected, .notifications,
        """
        \(old) leads since term \(term), and its configuration is committed. Its state machine should observe \
        \(expected); it observes \(beginning).
        """)
      cluster.isolate(old)
      // This change will not be committed.
      try cluster.change(.remove(ServerID(old.number % 3 + 1)), at: old)
      try cluster.awaitLeader(of: cluster.servers.subtracting([old]))
      cluster.reconnect()
      let new = try cluster.awaitLeader()
      let later = Array((cluster.simulation.server(old)?.machine.events ?? []).dropFirst(beginning.count))
      let end: [ServerEvent] = [
        .leadershipLost(term), .followingStarted(FollowedLeader(new, in: cluster.term(new))),
      ]
      try require(
        later == end, .notifications,
        """
        \(old) was deposed, and its change was not committed. Its state machine should observe \(end); it observes \
        \(later).
        """)
      try expectSnapshotEvents(of: old, after: new, in: &cluster)
    }
  }

  /// A follower saves a snapshot, loses its leader, and starts again with the snapshot.
  private func expectSnapshotEvents(
    of id: ServerID, after leader: ServerID, in cluster: inout CheckedCluster<LockServer>
  ) throws {
    func events(_ cluster: CheckedCluster<LockServer>) -> [ServerEvent] {
      cluster.simulation.server(id)?.machine.events ?? []
    }
    let former = FollowedLeader(leader, in: cluster.term(leader))
    try cluster.compactAll()
    try cluster.crash(leader)
    try cluster.awaitLeader(of: cluster.servers.subtracting([leader]))
    let place = events(cluster).firstIndex { if case .snapshotSaved = $0 { true } else { false } }
    try require(
      place.map { events(cluster)[$0...].contains(.followingEnded(former)) } == true
        && events(cluster).count { $0 == .followingEnded(former) } == 1, .notifications,
      """
      \(id) has saved a snapshot, and then its leader has crashed. Its state machine should observe a saved snapshot \
      and \(ServerEvent.followingEnded(former)), in this order, the latter once; it observes \(events(cluster)).
      """)
    try cluster.restart(id)
    guard case .snapshotLoaded? = events(cluster).first else {
      throw Violation(
        .notifications,
        """
        \(id) has restarted with a snapshot, and its state machine should observe that first. It observes \
        \(events(cluster)).
        """)
    }
  }

  @Test("A server that receives a snapshot it cannot read has failed, and serves no more", .graded("§7, lesson 6"))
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
          .notifications,
          """
          The snapshot cannot be read, and the state machine should observe the failure first. It observes \
          \(server.machine.events).
          """)
      }
      let calls = [Request(number: 1, .open), Request(number: 2, .command([7], in: 6))]
      let entries = try ScriptedService.log(for: calls, in: 2)
      let request = AppendEntries(term: 2, previous: last, entries: entries, commitIndex: 7)
      _ = server.receive(.appendEntries(request), from: 2)
      try require(
        server.machine.value == [0], .serviceSnapshot,
        "The server has failed, and should execute no command. Its register has the value \(server.machine.value).",
        advice: failing)
      try expectNoService(of: server)
    }
  }

  /// A server that has failed starts no election, and redirects its clients if it is elected.
  private func expectNoService(of server: ScriptedService) throws {
    var server = server
    _ = server.timerFired(.election)
    try require(
      !server.status.isLeader, .notifications,
      "The server has failed, and should not start an election. It does.",
      advice: failing)
    // A server can be elected without a timeout of its own, as by leadership transfer.
    _ = server.receive(.requestVoteReply(RequestVote.Reply(term: 3, granted: true)), from: 2)
    try require(
      server.status.isLeader, .coverage,
      "The scripted server should lead now; it does not.",
      advice: "Does a service that has failed still pass messages on to the server inside?")
    let answer = server.receive(Request(number: 1, .open), from: 1).responses.first?.response.answer
    let isRefused = if case .redirected? = answer { true } else { answer == nil }
    try require(
      answer == .redirected(to: nil), isRefused ? .routes : .notifications,
      """
      The server has failed, so its answer to a request should be \(words(.redirected(to: nil))). It is \
      \(words(answer)).
      """,
      advice: failing)
  }

  @Test("The service asks the server inside only by its protocol", .graded("lesson 6"))
  func anyServer() {
    lab.inspect {
      var server = try ScriptedService.leader()
      _ = server.receive(Request(number: 1, .open), from: 7)
      let opened = server.commit(through: 1).responses
      try require(
        opened.map { $0.client } == [7] && opened[0].response.answer == .opened(1), .callsComplete,
        """
        The entry at index 1 is committed. Expected: session 1, to [C7]. The answers are \
        \(words(opened.map { $0.response.answer })), to \(opened.map { $0.client }).
        """)
      _ = server.receive(Request(number: 2, .command([5], in: 1)), from: 7)
      let effects = server.commit(through: 2)
      let answered = effects.responses
      if case .respond? = effects.first {
        throw Violation(.callsComplete, "A response should come after the entry that it is about; it comes before it.")
      }
      try require(
        answered.map { $0.response.answer } == [.done([0])], .callsComplete,
        "The answer should be [0]; the answers are \(words(answered.map { $0.response.answer })).")
      try require(
        answered.first?.response.members == [1, 2], .routes,
        "The members should be {S1, S2}; the response says \(answered.first?.response.members ?? []).")
      try require(
        server.stateMachineSnapshot?.last == 2 && server.status.commitIndex == 2 && server.machine.value == [5],
        .stateMachineSafety,
        """
        Expected: the entries up to 2 are committed and applied, and the value is [5]. The commit index is \
        \(server.status.commitIndex), `stateMachineSnapshot` ends at \(server.stateMachineSnapshot?.last ?? .zero), \
        and the value is \(server.machine.value).
        """)
      try expectForwarding(by: &server)
    }
  }

  /// A service passes on a postponement, the members and the traits of the server inside.
  private func expectForwarding(by server: inout ScriptedService) throws {
    _ = server.receive(.timeoutNow(TimeoutNow(term: 3)), from: 2)
    _ = server.resetPeers(to: [1, 3])
    let postponed = server.receive(Request(number: 3, .command([6], in: 1)), from: 7).responses
    try require(
      postponed.map { $0.response.answer } == [.busy], .callsComplete,
      """
      The server inside postpones a command, so the answer should be \(words(.busy)). The answers are \
      \(words(postponed.map { $0.response.answer })).
      """)
    try require(
      postponed.first?.response.members == [1, 3], .routes,
      "After a reset the members should be {S1, S3}; the response says \(postponed.first?.response.members ?? []).")
    try require(
      ScriptedService.holdsStateMachine && ScriptedService.compactsLog && ScriptedService.writesToDisk
        && !StoreServer.writesToDisk, .notifications,
      "The service should have the traits of the server inside, and hold its state machine; it does not.",
      advice: "`holdsStateMachine` is true. `compactsLog` and `writesToDisk` are those of the server inside.")
  }

  @Test("A request is answered when its entry is committed, by whatever event", .graded("lesson 6"))
  func anyEvent() {
    lab.inspect {
      var server = try ScriptedService.leader()
      let events: [(story: String, event: (inout ScriptedService) -> [Effect])] = [
        ("a compaction", { $0.compact(through: 1, []).1 }), ("a membership change", { $0.change(.add(3)).1 }),
        ("a reset of the peers", { $0.resetPeers(to: [1]).1 }), ("a proposal", { $0.propose([]).1 }),
      ]
      for (place, story) in noted(events.map { $0.story }.enumerated()) {
        let number = UInt64(place) + 1
        _ = server.receive(Request(number: number, .open), from: 7)
        let answers = events[place].event(&server).responses.map { $0.response.answer }
        try require(
          answers == [.opened(Index(number))], .callsComplete,
          """
          The entry of the request is committed by \(story), so the answer should be \(words(.opened(Index(number)))). \
          The answers are \(words(answers)).
          """)
      }
      let saved = server.machine.events.filter { if case .snapshotSaved = $0 { true } else { false } }
      try require(
        saved.isEmpty, .notifications,
        "The server inside has not saved a snapshot, and the state machine should observe none; it observes \(saved).")
    }
  }

  @Test("The entries before a snapshot are applied first, and then the snapshot replaces the state", .graded("§7"))
  func snapshot() {
    lab.inspect {
      var server = try ScriptedService.leader()
      _ = server.receive(Request(number: 1, .open), from: 7)
      let configuration = Configuration(voters: [1, 2, 3])
      let metadata = SnapshotMetadata(last: LogPosition(term: 4, index: 5), configuration: configuration)
      let chunk = InstallSnapshot(
        term: 4, snapshot: metadata, offset: 0, data: try ScriptedService.snapshot(of: [5]), isLast: true)
      let answers = server.receive(.installSnapshot(chunk), from: 2).responses.map { $0.response.answer }
      try require(
        answers == [.opened(1)], .callsComplete,
        """
        The entry at index 1 is committed before the snapshot arrives, so the answer should be \(words(.opened(1))). \
        The answers are \(words(answers)).
        """)
      try require(
        server.stateMachineSnapshot?.last == 5 && server.machine.value == [5], .serviceSnapshot,
        """
        The state should be that of the snapshot through 5, with the value [5]. It is that after the entry at \
        \(server.stateMachineSnapshot?.last ?? .zero), with the value \(server.machine.value).
        """)
      let events = server.machine.events
      let expected: [ServerEvent] = [
        .snapshotLoaded(through: metadata.last), .configurationCommitted(configuration), .leadershipLost(3),
        .followingStarted(FollowedLeader(2, in: 4)),
      ]
      try require(
        events == expected, .notifications,
        "The state machine that begins with the snapshot should observe \(expected); it observes \(events).")
    }
  }
}
