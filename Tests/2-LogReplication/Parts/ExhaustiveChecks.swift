import Checkers
import LabSuite
import LogReplication
import Vocabulary

/// Checks every short sequence of calls to this lesson's components.
enum ExhaustiveChecks {
  private static func log(_ terms: [Term]) -> Log { Log(terms.map { Entry(term: $0, .noop) }) }

  static func log() throws {
    var check = ExhaustiveCheck(
      depth: 3, from: [("The log is empty", Log()), ("The log is compacted through 1.1", Log(after: at(1, 1)))])
    check.query("the terms of the entries") { $0.entries.map(\.term) }
    check.query("commitIndex") { $0.commitIndex }
    for index in Index(0)...4 {
      // No leader contradicts the origin or a base. `Logs/contains` checks index 1 of an uncompacted log.
      let unsafeResults: [String] = index > 1 ? ["true"] : []
      for position in [1, 2, 3].map({ at($0, index) }) {
        check.query("contains(\(position))", unsafe: unsafeResults) { $0.contains(position) }
        check.query("highestShared(withLogThatHolds: \(position))") { $0.highestShared(withLogThatHolds: position) }
      }
      check.step("commit(through: \(index))") { log, effects in log.commit(through: index, into: &effects) }
    }
    for leader in [log([1, 1, 1]), log([1, 2, 2]), log([1, 1, 3])] {
      for (first, count) in (0...3).flatMap({ first in (0...3 - first).map { (first, $0) } }) {
        let previous = Log(Array(leader.entries.prefix(first))).last
        let entries = Array(leader.entries[first..<first + count])
        // A leader has every committed entry.
        let isPossible = { (log: Log) in
          previous.index >= log.base.index && leader.term(at: log.commitIndex) == log.term(at: log.commitIndex)
        }
        for committed: Index in [0, 2] {
          let request = AppendEntries(term: 3, previous: previous, entries: entries, commitIndex: committed)
          let text = "receive(entries from the terms \(entries.map(\.term)) after \(previous), committed \(committed))"
          check.call(text, if: isPossible) { log, effects in log.receive(request, into: &effects) }
        }
      }
    }
    try check.run(on: "Log", against: .log, for: .replication)
  }

  private struct Follower: Hashable {
    var progress = Progress(of: 2, after: at(1, 2), next: 1)
    var latest: RequestNumber = 1
  }

  static func progress() throws {
    let (log, settings) = (log([1, 1, 3, 3]), ReplicationSettings(batch: .init(entries: 1), window: 1))
    let start = "The leader's log has the terms [1, 1, 3, 3]. The window and the batch size are 1, and nextIndex is 3"
    var check = ExhaustiveCheck(depth: 4, from: [(start, Follower())])
    check.query("matchIndex") { $0.progress.matchIndex }
    check.query("nextIndex") { $0.progress.nextIndex }
    check.call("nextRequest") { follower, _ in
      follower.latest = follower.latest.next
      return follower.progress.nextRequest(in: 3, number: follower.latest, of: log, settings)
    }
    let conflicts = [
      (at(1, 1), .origin), (at(1, 2), at(1, 1)), (at(3, 3), at(2, 3)), (at(3, 3), .origin), (at(3, 4), at(3, 3)),
    ]
    let outcomes: [AppendEntries.Reply.Outcome] =
      (Index(1)...4).map { .matched(through: $0) } + conflicts.map { .conflict(at: $0, hint: $1) }
    for outcome in outcomes {
      for isLatest in [true, false] {
        check.step("receive(\(outcome), in reply to the \(isLatest ? "latest" : "first") request)") { follower, _ in
          let reply = AppendEntries.Reply(term: 3, number: isLatest ? follower.latest : 1, outcome: outcome)
          follower.progress.receive(reply, log, next: follower.latest.next)
        }
      }
    }
    try check.run(on: "Progress", against: .progress, for: .followerProgress)
  }

  private struct Leader: Hashable {
    var log = ExhaustiveChecks.log([1, 3, 3])
    var replication = Replication(by: 1, in: 3, to: [2, 3], after: at(1, 1), settings: ReplicationSettings())
    let configuration: Configuration
  }

  static func replication() throws {
    let starts = Configuration.samples.map { configuration in
      var (leader, heartbeats) = (Leader(configuration: configuration), Effects())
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
          let reply = AppendEntries.Reply(term: term, number: id == 2 ? 0 : 1, outcome: outcome)
          leader.replication.receive(reply, from: id, &leader.log, in: leader.configuration, into: &effects)
        }
      }
    }
    try check.run(on: "Replication", against: .replication, for: .replication)
  }
}
