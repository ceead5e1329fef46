import Checkers
import KeyValue
import LogReplication
import Membership
import Simulator
import SuiteProtocol
import TestTraits
import Testing
import Vocabulary

@testable import LabSuite

/// The harness decides from the run what a failed check means, whatever the check's own category is.
@Suite("The verdict on a failed check", .deadline)
struct VerdictTests {
  private typealias Cluster = CheckedCluster<ReconfigurableServer>

  /// Runs `steps` on correct servers, and then fails `check`. Returns the violation as it is judged.
  private func verdict<Server: RaftServer>(
    _ check: Check = .safety(.logMatching), on _: Server.Type,
    after steps: @escaping (inout CheckedCluster<Server>) throws -> Void
  ) -> Violation? {
    let scenario = Scenario<Server>(
      test: "A/a", absent: [], makeCluster: { CheckedCluster(of: $0.servers, seed: $0.seed, trace: $1) },
      script: { cluster in
        try steps(&cluster)
        throw Violation(check, "It failed.")
      })
    let verdicts = [Conventions.ignored, .onlyHarm].map {
      scenario.enforcing($0).executeWithWatchdog(Run(servers: 3, seed: 1), trace: nil, isRepetition: false).violation
    }
    #expect(verdicts[0] == verdicts[1])
    return verdicts[0]
  }

  private func verdict(
    _ check: Check = .safety(.logMatching), after steps: @escaping (inout Cluster) throws -> Void
  ) -> Violation? {
    verdict(check, on: ReconfigurableServer.self, after: steps)
  }

  @Test("a test cannot declare harm: its safety check in an honest run is a broken rule")
  func honest() {
    let violation = verdict { cluster in
      try cluster.commit(command("a"))
      try cluster.compactAll()
      try cluster.restart(2)
      try cluster.change(.remove(3), at: cluster.leader ?? 1)
    }
    #expect(violation?.category == .rule && violation?.scriptedInput == nil)
  }

  @Test(
    "any failure after a message, a disk or a reset that the test wrote costs only points",
    arguments: [Check.safety(.logMatching), .progress(.replication)])
  func scripted(check: Check) {
    let inputs: [String: (inout Cluster) throws -> Void] = [
      "S1's RequestVote": { try $0.inject(.voteRequest(term: 1), from: 1, to: 2) },
      "S2's disk": { try $0.wipe(2) },
      "S3's disk": { $0.world { $0.changeDisk(of: 3) { _ in } } },
      "`resetPeers`": { try $0.resetPeers(to: [1], at: 1) },
      "C1's request": { try $0.send(Request(number: 1, .command([1], in: 7)), from: 1, to: 1) },
    ]
    for (name, write) in inputs {
      let violation = verdict(check, after: write)
      #expect(violation?.check == .convention(check.property))
      #expect(violation?.scriptedInput?.contains(name) == true)
    }
  }

  @Test("a service's clients may open sessions and read, but only a test writes its log")
  func service() {
    typealias Server = ServiceServer<Store, ReconfigurableServer>
    let read = Request(number: 2, .command(StoreCommand.get("a").bytes, in: .zero), consistency: .linearizable)
    let honest = verdict(on: Server.self) { cluster in
      for request in [Request(number: 1, .open), read] { try cluster.send(request, from: 1, to: cluster.awaitLeader()) }
    }
    #expect(honest?.category == .rule)
    #expect(verdict(on: Server.self) { try $0.commit(command("a")) }?.category == .convention)
  }

  @Test("input to a copy of the cluster affects only a failure of that copy", arguments: [false, true])
  func clusterCopy(failsOnCopy: Bool) {
    let violation = verdict { (cluster: inout Cluster) in
      try cluster.runOnCopy { cluster in
        try cluster.inject(.voteRequest(term: 1), from: 1, to: 2)
        try require(!failsOnCopy, .safety(.logMatching), "The copy failed.")
      }
    }
    #expect(violation?.category == (failsOnCopy ? .convention : .rule))
  }

  @Test("input does not excuse what happened before it")
  func earlierViolation() {
    let violation = verdict { (cluster: inout Cluster) in
      try cluster.run(for: .seconds(1))
      try cluster.wipe(2)
      throw Violation(.safety(.linearizability), "An earlier read was stale.", at: .start + .milliseconds(500))
    }
    #expect(violation?.category == .rule)
  }

  @Test(
    "a stall needs a cluster that has run by itself for an election timeout",
    arguments: [(0, Check.Category.convention), (299, .convention), (300, .progress)])
  func stall(milliseconds: Int, expected: Check.Category) {
    let violation = verdict(.progress(.replication)) { (cluster: inout Cluster) in
      try cluster.run(for: .seconds(1))
      try cluster.fire(.heartbeat, of: cluster.leader ?? 1)
      try cluster.run(for: .milliseconds(milliseconds))
    }
    #expect(violation?.category == expected)
  }

  /// Returns the verdict on a run with leases that stalls, and whose history is not linearizable.
  private func verdictOnStaleRead(clockRate: Double, enforcing conventions: Conventions) -> Check? {
    var scenario = Scenario<ReconfigurableServer>(
      test: "A/a", absent: [],
      makeCluster: {
        Cluster(of: $0.servers, settings: Settings(reads: .init(mode: .lease)), seed: $0.seed, trace: $1)
      },
      script: { cluster in
        cluster.world { $0.setClockRate(clockRate, of: 1) }
        try cluster.run(for: .seconds(1))
        throw Violation(.progress(.callsComplete), "It stalled.")
      })
    scenario.support.checkHistory = { _ in throw Violation(.safety(.linearizability), "A read was stale.") }
    let run = Run(servers: 3, seed: 1)
    return scenario.enforcing(conventions).executeWithWatchdog(run, trace: nil, isRepetition: false).violation?.check
  }

  @Test("a stall does not hide a wrong result")
  func stallAfterWrongResult() {
    let lead = verdictOnStaleRead(clockRate: 1, enforcing: .ignored)
    #expect(lead?.category == .rule && lead?.property == .linearizability)
  }

  @Test(
    "a stale read is harm only if the clocks were as good as the leases require",
    arguments: [(0.9, true), (1.11, true), (0.8, false), (4, false)])
  func drift(rate: Double, isHarm: Bool) {
    let expected: Check = isHarm ? .safety(.linearizability) : .progress(.callsComplete)
    #expect(verdictOnStaleRead(clockRate: rate, enforcing: .onlyHarm) == expected)
  }
}
