import Checkers
import LabSuite
import LogReplication
import Vocabulary

/// Checks every short sequence of calls to this lesson's components against the reference solution's results.
///
/// A `query` reads the state, a `step` changes it, and a `call` changes it and returns a result. Their labels are the
/// keys of the expected results in `Tables`, and `depth` is the length of the longest sequence. `at(1, 2)` is the log
/// position with term 1 and index 2, written 1.2.
enum ExhaustiveChecks {
  private static func makeLog(terms: [Term]) -> Log { Log(terms.map { Entry(term: $0, .noop) }) }

  static func log() throws {
    var check = ExhaustiveCheck(
      depth: 3, from: [("The log is empty", Log()), ("The log is compacted through 1.1", Log(after: at(1, 1)))])
    check.query("the terms of the entries") { $0.entries.map(\.term) }
    check.query("commitIndex") { $0.commitIndex }
    for index in Index(0)...4 {
      // A wrong `true` is unsafe only beyond index 1, because no leader contradicts the origin or a compacted entry.
      // The test `Logs/contains` checks index 1 of an uncompacted log.
      let unsafeResults: [String] = index > 1 ? ["true"] : []
      for position in [1, 2, 3].map({ at($0, index) }) {
        check.query("contains(\(position))", unsafe: unsafeResults) { $0.contains(position) }
        // `highestShared` computes a conflict hint: the last position that the two logs could have in common.
        check.query("highestShared(withLogThatHolds: \(position))") { $0.highestShared(withLogThatHolds: position) }
      }
      check.step("commit(through: \(index))") { log, effects in log.commit(through: index, into: &effects) }
    }

    // Receive every contiguous range of entries from each of three leaders.
    let ranges = (0...3).flatMap { start in (start...3).map { end in start..<end } }
    for leaderLog in [makeLog(terms: [1, 1, 1]), makeLog(terms: [1, 2, 2]), makeLog(terms: [1, 1, 3])] {
      for range in ranges {
        let previous = Log(Array(leaderLog.entries.prefix(range.lowerBound))).last
        let entries = Array(leaderLog.entries[range])
        // A leader has every committed entry.
        let isPossible = { (log: Log) in
          previous.index >= log.base.index && leaderLog.term(at: log.commitIndex) == log.term(at: log.commitIndex)
        }
        for leaderCommit: Index in [0, 2] {
          let request = AppendEntries(term: 3, previous: previous, entries: entries, commitIndex: leaderCommit)
          let label =
            "receive(entries from the terms \(entries.map(\.term)) after \(previous), committed \(leaderCommit))"
          check.call(label, if: isPossible) { log, effects in log.receive(request, into: &effects) }
        }
      }
    }
    try check.run(on: "Log", against: .log, for: .replication)
  }

  /// The state that the `Progress` check explores: the leader's state for follower S2, and the number of its latest
  /// request. `next` is the number of the next one.
  private struct Follower: Hashable {
    var progress = Progress(of: 2, after: at(1, 2), next: 1)
    var latestNumber: RequestNumber = 1
  }

  static func progress() throws {
    let log = makeLog(terms: [1, 1, 3, 3])
    let settings = ReplicationSettings(batch: .init(entries: 1), window: 1)
    let start = "The leader's log has the terms [1, 1, 3, 3]. The window and the batch size are 1, and nextIndex is 3"
    var check = ExhaustiveCheck(depth: 4, from: [(start, Follower())])
    check.query("matchIndex") { $0.progress.matchIndex }
    check.query("nextIndex") { $0.progress.nextIndex }
    check.call("nextRequest") { follower, _ in
      follower.latestNumber = follower.latestNumber.next
      return follower.progress.nextRequest(in: 3, number: follower.latestNumber, of: log, settings)
    }

    let conflicts: [(rejected: LogPosition, hint: LogPosition)] = [
      (at(1, 1), .origin), (at(1, 2), at(1, 1)), (at(3, 3), at(2, 3)), (at(3, 3), .origin), (at(3, 4), at(3, 3)),
    ]
    let outcomes: [AppendEntries.Reply.Outcome] =
      (Index(1)...4).map { .matched(through: $0) } + conflicts.map { .conflict(at: $0.rejected, hint: $0.hint) }
    for outcome in outcomes {
      for isLatest in [true, false] {
        check.step("receive(\(outcome), in reply to the \(isLatest ? "latest" : "first") request)") { follower, _ in
          let reply = AppendEntries.Reply(term: 3, number: isLatest ? follower.latestNumber : 1, outcome: outcome)
          follower.progress.receive(reply, log, next: follower.latestNumber.next)
        }
      }
    }
    try check.run(on: "Progress", against: .progress, for: .followerProgress)
  }

  /// The state that the `Replication` check explores.
  private struct Leader: Hashable {
    var log = ExhaustiveChecks.makeLog(terms: [1, 3, 3])
    var replication = Replication(by: 1, in: 3, to: [2, 3], after: at(1, 1), settings: ReplicationSettings())
    let configuration: Configuration
  }

  static func replication() throws {
    let starts = Configuration.samples.map { configuration in
      var leader = Leader(configuration: configuration)
      var heartbeats = Effects()
      leader.replication.sendHeartbeats(from: leader.log, into: &heartbeats)
      return ("S1 leads term 3 in \(configuration). Its log has the terms [1, 3, 3], and nextIndex is 2", leader)
    }
    var check = ExhaustiveCheck(depth: 2, from: starts)
    check.query("commitIndex(of: log)") { $0.replication.commitIndex(of: $0.log, in: $0.configuration) }
    let outcomes =
      (Index(1)...3).map { .matched(through: $0) } + [AppendEntries.Reply.Outcome.conflict(at: at(1, 1), hint: .origin)]
    for (term, id) in [(3, 2), (3, 3), (2, 3), (3, 4)] as [(Term, ServerID)] {
      for outcome in outcomes {
        check.step("receive(\(outcome), in term \(term), from: \(id))") { leader, effects in
          // The heartbeat to S2 was request 0, and the one to S3 was request 1.
          let reply = AppendEntries.Reply(term: term, number: id == 2 ? 0 : 1, outcome: outcome)
          leader.replication.receive(reply, from: id, &leader.log, in: leader.configuration, into: &effects)
        }
      }
    }
    try check.run(on: "Replication", against: .replication, for: .replication)
  }
}
