import Checkers
import LabSuite
import LogReplication
import Membership
import Vocabulary

/// Checks every short sequence of calls to this lesson's components against the reference solution's results, which are
/// recorded in `Tables/`. A `query` only reads the state, and a `step` changes it. `depth` is the length of the longest
/// sequence, and `unsafe` lists the wrong results that are broken rules.
enum ExhaustiveChecks {
  /// A follower's log, and the history of the configurations in it.
  private struct Follower: Hashable {
    var log = Log()
    var history = ConfigurationHistory(voters([1]), Log())

    /// The indices from the base of the log to its end.
    var indices: ClosedRange<Index> { log.base.index...log.last.index }
  }

  static func history() throws {
    // A configuration with a learner, one without S1, and a joint one.
    let configurations = Array(Configuration.samples.dropFirst(2).prefix(3))
    var check = ExhaustiveCheck(depth: 3, from: [("The log is empty, and the configuration is {S1}", Follower())])
    check.query("current", unsafe: configurations.map(\.description) + ["{S1, S2, S3}"]) { $0.history.current }
    check.query("index") { $0.history.index }
    check.query("removed") { $0.history.removed }
    for offset in 0...3 {
      let isInLog = { (follower: Follower) in offset < follower.indices.count }
      check.query("configuration(at: the base + \(offset))", if: isInLog) {
        $0.history.configuration(at: $0.log.base.index.advanced(by: offset))
      }
      check.query("the servers for which mayStartElection(committed: the base + \(offset)) is true", if: isInLog) {
        follower in
        let committed = follower.log.base.index.advanced(by: offset)
        return ServerSet(ServerSet(first: 3).filter { follower.history.mayStartElection($0, committed: committed) })
      }
      for content in [.noop] + configurations.map(Entry.Content.configuration) where offset < 3 {
        check.step("update(after: the base + \(offset)), where the only later entry is now \(content)", if: isInLog) {
          follower, _ in
          let base = follower.log.base
          follower.log = Log(follower.log.entries.prefix(offset) + [Entry(term: 1, content)], after: base)
          follower.history.update(from: follower.log, after: base.index.advanced(by: offset))
        }
      }
    }

    /// Advances the log's base by one index, as a snapshot with `configuration` does.
    func advanceBase(of follower: inout Follower, with configuration: Configuration, keeping entries: [Entry]) {
      let last = at(1, follower.log.base.index.next)
      follower.log = Log(entries, after: last)
      follower.history.begin(after: SnapshotMetadata(last: last, configuration: configuration), follower.log)
    }
    check.step("begin(after: a snapshot of the log's first entry)", if: { !$0.log.entries.isEmpty }) { follower, _ in
      let configuration = follower.history.configuration(at: follower.log.base.index.next)
      advanceBase(of: &follower, with: configuration, keeping: Array(follower.log.entries.dropFirst()))
    }
    for configuration in configurations {
      check.step("begin(after: a snapshot through the base + 1 with \(configuration)), which empties the log") {
        follower, _ in advanceBase(of: &follower, with: configuration, keeping: [])
      }
    }
    try check.run(on: "ConfigurationHistory", against: .history, for: .latestConfiguration)
  }

  static func catchUp() throws {
    let settings = Settings(
      election: ElectionSettings(timeout: .milliseconds(100) ... .milliseconds(200)),
      membership: MembershipSettings(rounds: 2, timeoutHeartbeats: 3))
    let starts = ([[4], [4, 5]] as [ServerSet]).map { servers in
      (
        "\(servers) must reach index 1. An election timeout is 2 heartbeats, `timeoutHeartbeats` is 3, `rounds` 2",
        CatchUp(of: servers, for: servers.union([1]), upTo: 1, settings: settings)
      )
    }
    var check = ExhaustiveCheck(depth: 7, from: starts)
    check.query("verdict") { $0.verdict }
    check.step("heartbeatPassed()") { catchUp, _ in catchUp.heartbeatPassed() }
    for (id, index, bytes) in [(4, 0, 1), (4, 1, 0), (4, 2, 0), (5, 0, 0), (5, 2, 0)] as [(ServerID, Index, Int)] {
      check.step(
        "receivedReply(from: \(id), matchIndex: \(index), snapshotBytes: \(bytes), last: 2)",
        if: { $0.learners.contains(id) }
      ) { catchUp, _ in catchUp.receivedReply(from: id, matchIndex: index, snapshotBytes: bytes, last: 2) }
    }
    try check.run(on: "CatchUp", against: .catchUp, for: .changesComplete)
  }

  /// S1 as the leader of term 2, with a log that does not change.
  private struct Leader: Hashable {
    let log: Log
    let history: ConfigurationHistory
    var leadership: Leadership

    /// The log has a no-op from term 2 and `configuration`. An inherited configuration is from term 1 and comes first.
    init(in configuration: Configuration, _ method: MembershipSettings.Method, isInherited: Bool, committed: Index) {
      let entries = [Entry(term: 2, .noop), Entry(term: isInherited ? 1 : 2, .configuration(configuration))]
      log = Log(isInherited ? entries.reversed() : entries, commitIndex: committed)
      history = ConfigurationHistory(voters([1, 2, 5]), log)
      let settings = Settings(membership: MembershipSettings(method: method, timeoutHeartbeats: 1))
      leadership = Leadership(by: 1, in: 2, history, log, settings: settings)
    }
  }

  static func leadership() throws {
    let situations: [(text: String, isInherited: Bool, committed: Index)] = [
      ("is committed, but no entry of its term is", true, 1), ("is uncommitted", false, 1), ("is committed", false, 2),
    ]
    var starts: [(text: String, state: Leader)] = []
    for configuration in Configuration.samples {
      for situation in situations {
        for method in [MembershipSettings.Method.jointConsensus, .singleServer] {
          let text = """
            S1 leads with the method \(method) and a timeout of 1 heartbeat. It replaced {S1, S2, S5} with \
            \(configuration), which \(situation.text)
            """
          let leader = Leader(
            in: configuration, method, isInherited: situation.isInherited, committed: situation.committed)
          starts.append((text, leader))
        }
      }
    }

    var check = ExhaustiveCheck(depth: 2, from: starts)
    check.query("recipients") { $0.leadership.recipients($0.history) }
    check.query("catchUp?.learners") { $0.leadership.catchUp?.learners }
    check.query("nextStep") { $0.leadership.nextStep($0.history, $0.log) }
    check.step("sendHeartbeats") { leader, _ in
      var ignoredEffects = Effects()
      leader.leadership.sendHeartbeats(leader.history, leader.log, into: &ignoredEffects)
    }

    let replacements: [ServerSet] = [[], [1, 2], [1, 3], [1, 4, 5], [1, 2, 4, 5]]
    var changes: [MembershipChange] = [.add(2), .add(3), .add(5), .remove(1), .remove(3), .setLearners([4])]
    for voters in replacements { changes.append(.replace(with: voters)) }
    for change in changes {
      let refusal = { (leader: Leader) in leader.leadership.refusal(of: change, leader.history, leader.log) }
      check.query("refusal(of: \(change))", refusal)
      let isAccepted = { (leader: Leader) in refusal(leader) == nil && leader.history.current.voters.contains(1) }
      check.step("begin(\(change))", if: isAccepted) { leader, _ in
        leader.leadership.begin(change, leader.history, leader.log)
      }
    }
    try check.run(on: "Leadership", against: .leadership, for: .changesComplete)
  }

  /// S1 as the leader of {S1, S2}, while it adds S3. Its log is compacted, so S3 needs a snapshot.
  private struct LeaderAddingServer: Hashable {
    static let snapshot = Snapshot(SnapshotMetadata(last: at(2, 2), configuration: voters([1, 2])), data: [1, 2, 3])
    var log = Log(after: at(2, 2))
    let history = ConfigurationHistory(voters([1, 2]), Log())
    var leadership: Leadership
    /// The number of the latest request to each server.
    var latestRequestNumbers: [ServerID: RequestNumber] = [:]

    init() {
      let settings = Settings(
        snapshots: SnapshotSettings(chunkSize: 1), membership: MembershipSettings(timeoutHeartbeats: 2))
      leadership = Leadership(by: 1, in: 2, history, log, settings: settings)
      leadership.begin(.add(3), adding: [3], history, log)
      handle { $0.leadership.sendHeartbeats($0.history, $0.log, into: &$1) }
    }

    /// Handles an event, and records the numbers of the requests that it sends.
    mutating func handle(_ event: (inout LeaderAddingServer, inout Effects) -> Void) {
      var effects = Effects()
      event(&self, &effects)
      for case .send(.appendEntries(let request), let id) in effects.list { latestRequestNumbers[id] = request.number }
      for case .send(.installSnapshot(let chunk), let id) in effects.list { latestRequestNumbers[id] = chunk.number }
    }
  }

  static func adding() throws {
    let start =
      "S1 leads {S1, S2} with a compacted log and a timeout of 2 heartbeats. It is adding S3, and has sent one"
    var check = ExhaustiveCheck(depth: 5, from: [(start, LeaderAddingServer())])
    check.query("catchUp?.verdict") { $0.leadership.catchUp?.verdict }
    check.step("sendHeartbeats") { leader, _ in
      leader.handle { $0.leadership.sendHeartbeats($0.history, $0.log, into: &$1) }
    }
    for id: ServerID in [2, 3] {
      let isReceiving = { (leader: LeaderAddingServer) in leader.leadership.replication.snapshotReceivers.contains(id) }
      for outcome: AppendEntries.Reply.Outcome in [.conflict(at: at(2, 2), hint: .origin), .matched(through: 2)] {
        check.step("receive(AppendEntries \(outcome), from: \(id))", if: { !isReceiving($0) }) { leader, _ in
          let reply = AppendEntries.Reply(term: 2, number: leader.latestRequestNumbers[id] ?? 0, outcome: outcome)
          leader.handle {
            $0.leadership.receive(reply, from: id, &$0.log, $0.history, LeaderAddingServer.snapshot, into: &$1)
          }
        }
      }
      check.step("receive(InstallSnapshot received up to byte 1, from: \(id))", if: isReceiving) { leader, _ in
        let outcome = InstallSnapshot.Reply.Outcome.received(last: at(2, 2), bytes: 1)
        let reply = InstallSnapshot.Reply(term: 2, number: leader.latestRequestNumbers[id] ?? 0, outcome: outcome)
        leader.handle {
          $0.leadership.receive(reply, from: id, &$0.log, $0.history, LeaderAddingServer.snapshot, into: &$1)
        }
      }
    }
    try check.run(on: "Leadership", against: .adding, for: .changesComplete)
  }
}
