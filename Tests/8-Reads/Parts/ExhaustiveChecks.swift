import Checkers
import LabSuite
import Reads
import Vocabulary

/// Checks every short sequence of calls to this lesson's components against the expected results in `Tables`. A `step`
/// changes the state, a `call` also returns a result, and a `query` reads the state after each sequence. `depth` is the
/// maximum length of a sequence.
enum ExhaustiveChecks {
  private static let reads = [(1, 1), (1, 2), (2, 1)].map { ReadID(client: ClientID($0), number: $1) }
  /// A result that contains one of these names unexpectedly is unsafe, because it releases a read too early.
  private static let readNames = reads.map(\.description)

  static func rounds() throws {
    var check = ExhaustiveCheck(depth: 7, from: [("S1 leads term 2", ReadRounds(by: 1, in: 2))])
    check.query("reads") { $0.reads.map(\.id) }
    for read in reads.prefix(2) { check.step("add(\(read))") { rounds, _ in rounds.add(PendingRead(read, at: 1)) } }
    // `begin` starts a confirmation round, `ask` sends its requests, and `end` returns the reads that it has confirmed.
    check.call("begin()") { rounds, _ in rounds.begin() }
    let replies: [(ServerID, Term, RequestNumber)] = [(2, 2, 1), (3, 2, 1), (2, 2, 2), (3, 1, 1), (3, 3, 1)]
    for (id, term, round) in replies {
      check.step("receive(a reply for term \(term) and round \(round), from: \(id))") { rounds, _ in
        rounds.receive(ConfirmLeadership.Reply(term: term, round: round), from: id)
      }
    }
    for configuration in Configuration.samples {
      check.step("ask(\(configuration))") { rounds, effects in rounds.ask(configuration, into: &effects) }
      check.call("end(in: \(configuration))", unsafe: readNames) { rounds, _ in
        rounds.end(in: configuration).map(\.id)
      }
    }
    try check.run(on: "ReadRounds", against: .rounds, for: .readIndex)
  }

  /// A leader's lease, and the number of the request with which the latest lease began.
  private struct Leader: Hashable {
    var lease = LeaderLease(Settings())
    var latest = RequestNumber.zero
  }

  static func lease() throws {
    var check = ExhaustiveCheck(depth: 6, from: [("S1 is a new leader, with the default settings", Leader())])
    for configuration in Configuration.samples where configuration.voters.contains(1) {
      // The only voter cannot be replaced, so it is safe with any lease.
      check.query("isValid(for: S1, in: \(configuration))", unsafe: configuration.voters == [1] ? [] : ["true"]) {
        $0.lease.isValid(for: 1, in: configuration)
      }
    }
    for number: RequestNumber in [1, 2, 3] {
      check.step("begin(with: \(number))", if: { $0.latest.next == number }) { leader, effects in
        leader.latest = number
        leader.lease.begin(with: number, into: &effects)
      }
      for id: ServerID in [2, 3] {
        check.step("receivedReply(to: \(number), from: \(id))", if: { number <= $0.latest }) { leader, _ in
          leader.lease.receivedReply(to: number, from: id)
        }
      }
    }
    // Consecutive leases overlap, so they alternate between two timers.
    for timer: Timer in [.firstLease, .secondLease] {
      check.step("timerFired(\(timer))") { leader, _ in leader.lease.timerFired(timer) }
    }
    check.step("revoke()") { leader, _ in leader.lease.revoke() }
    try check.run(on: "LeaderLease", against: .lease, for: .lease)
  }

  /// `ForwardedReads` holds the reads for which a follower asks the leader for a read index.
  static func forwardedReads() throws {
    var check = ExhaustiveCheck(depth: 6, from: [("No read is waiting", ForwardedReads())])
    check.query("the reads that removeAll() returns") { forwarded in
      var copy = forwarded
      return copy.removeAll().map(\.id)
    }
    for read in reads {
      check.step("add(\(read))") { forwarded, _ in forwarded.add(PendingRead(read, at: 2)) }
      for index: Index in [1, 2] {
        check.step("receive(read index \(index) for \(read))") { forwarded, _ in
          forwarded.receive(ReadIndex.Reply(term: 1, read: read, index: index))
        }
      }
    }
    for applied: Index in [1, 2] {
      // Any reply's index is safe, so releasing a read early may break only the rule that the first reply counts.
      check.call("takeReady(applied: \(applied))", unsafe: applied == 2 ? readNames : []) { forwarded, _ in
        forwarded.takeReady(applied: applied).map(\.id)
      }
    }
    try check.run(on: "ForwardedReads", against: .forwardedReads, for: .followerReads)
  }
}
