import Checkers
import Classroom
import Simulator
import SuiteProtocol
import TestTraits
import Testing
import Vocabulary

@testable import LabSuite

/// A test can inject messages. A message is foreign if a cluster of the student's own servers might never send it. A
/// failure after such a message counts as a broken course convention, not as a safety or progress violation.
@Suite("Input that a test writes", .deadline)
struct ForeignInputTests {
  private typealias Cluster = CheckedCluster<ClassroomServer>

  /// Gives S2 two entries from term 1, runs `steps`, and then fails `check`. Returns the violation as it is reported.
  private func violation(
    _ check: Check = .safety(.logMatching), allowingForeign: Bool = true,
    after steps: @escaping (inout Cluster) throws -> Void
  ) -> Violation? {
    let scenario = Scenario<ClassroomServer>(
      test: "A/a", absent: [],
      makeCluster: { run, _ in
        var cluster = Cluster(of: 4, voters: [1, 2, 3], seed: run.seed)
        cluster.conventions = .ignored
        cluster.recordInjections(allowingForeign: allowingForeign)
        return cluster
      },
      script: { cluster in
        try cluster.send(entries([1, 1]), to: 2)
        try steps(&cluster)
        throw Violation(check, "It failed.")
      })
    return scenario.executeWithWatchdog(Run(servers: 4, seed: 1), trace: nil, isRepetition: false).violation
  }

  private static func request(_ terms: [Term], after previous: LogPosition, in term: Term, commit: Index) -> Message {
    let entries = entries(terms, after: previous.index)
    return .appendEntries(AppendEntries(term: term, previous: previous, entries: entries, commitIndex: commit))
  }

  /// An AppendEntries with several entries, which is foreign. `at(1, 2)` is the position with term 1 and index 2.
  private static let batch = request([1, 1], after: at(1, 2), in: 1, commit: 0)

  @Test(
    "a failure keeps its category after a message that the servers can send",
    arguments: [
      request([2], after: at(1, 2), in: 2, commit: 3), request([2], after: at(1, 1), in: 2, commit: 0),
      request([], after: at(1, 2), in: 1, commit: 2), .requestVote(RequestVote(term: 2, last: at(1, 9))),
      .appendEntriesReply(AppendEntries.Reply(term: 2, outcome: .refused)),
    ])
  func ordinaryMessage(message: Message) {
    let reported = violation { try $0.inject(message, from: 1, to: 2) }
    #expect(reported?.category == .safety)
    // `scriptedInput` is the report's sentence about the injected message.
    #expect(reported?.scriptedInput?.hasPrefix("The test wrote S1's \(message.kind)") == true)
  }

  @Test(
    "every failure after a foreign message is a convention, and the report explains why",
    arguments: [
      (batch, "several entries"), (request([], after: at(1, 1), in: 1, commit: 2), "before its commit index"),
      (request([], after: at(1, 2), in: 2, commit: 0), "before the entries of its term"),
      (request([2], after: at(1, 5), in: 2, commit: 0), "does not continue"),
      (.appendEntriesReply(AppendEntries.Reply(term: 1, outcome: .matched(through: 1))), "none of your requests"),
    ], [Check.safety(.logMatching), .progress(.replication)])
  func foreignMessage(input: (message: Message, reason: String), check: Check) {
    let reported = violation(check) { cluster in
      try cluster.inject(input.message, from: 1, to: 2)
      try cluster.inject(cluster.voteRequest(term: 9, last: .origin), from: 3, to: 2)
    }
    #expect(reported?.check == .convention(check.property))
    #expect(reported?.scriptedInput?.contains(input.reason) == true)
  }

  @Test("a message from a non-member is foreign")
  func nonMember() {
    let reported = violation { try $0.inject($0.voteRequest(term: 2, last: .origin), from: 4, to: 2) }
    #expect(reported?.category == .convention)
  }

  @Test("foreign input to a copy of the cluster affects only a failure of that copy", arguments: [false, true])
  func clusterCopy(failsOnCopy: Bool) {
    let reported = violation { cluster in
      try cluster.runOnCopy { cluster in
        try cluster.inject(Self.batch, from: 1, to: 2)
        try require(!failsOnCopy, .safety(.logMatching), "The copy failed.")
      }
    }
    #expect(reported?.category == (failsOnCopy ? .convention : .safety))
  }

  @Test("a scenario that checks only safety ends before a foreign message")
  func safetyOnly() {
    let reported = violation(allowingForeign: false) { try $0.inject(Self.batch, from: 1, to: 2) }
    // The rule `.coverage` means that the test did not exercise what it targets.
    #expect(reported?.check == .convention(.coverage))
  }
}
