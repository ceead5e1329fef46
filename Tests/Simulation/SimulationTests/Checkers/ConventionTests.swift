import Checkers
import Classroom
import LabSuite
import Playground
import Simulator
import TestTraits
import Testing
import Vocabulary

/// `ClassroomServer` is a minimal, correct Raft server that breaks several conventions: it has no request numbers, no
/// no-op entry and no pipelining.
@Suite("Conventions", .deadline)
struct ConventionTests {
  private func startedCluster(
    enforcing conventions: Conventions?, servers: Int = 3, seed: UInt64 = 1
  ) throws -> CheckedCluster<ClassroomServer> {
    var cluster = CheckedCluster<ClassroomServer>(of: servers, seed: seed)
    if let conventions { cluster.conventions = conventions }
    try cluster.startAll()
    return cluster
  }

  @Test(
    "a broken convention ends the run by default, and when its rule is selected",
    arguments: [nil, Conventions.only([.requestNumbers])])
  func enforced(conventions: Conventions?) throws {
    var cluster = try startedCluster(enforcing: conventions)
    let violation = #expect(throws: Violation.self) { try cluster.commit(command(1)) }
    #expect(violation?.check == .convention(.requestNumbers))
  }

  @Test("the classroom server is safe under random faults, and recovers from them", arguments: 1...5)
  func classroom(servers: Int) throws {
    for seed: UInt64 in 1...10 {
      var cluster = try startedCluster(enforcing: .only([.electionTimer]), servers: servers, seed: seed)
      try cluster.proposeUnderFaults()
      try cluster.healAndExpectConvergence()
      #expect(cluster.committed.last?.content == .command(command("end")))
    }
  }

  @Test("a replication helper fires heartbeats until it reaches its goal, and otherwise reports a lack of progress")
  func goals() throws {
    var cluster = try startedCluster(enforcing: .ignored)
    try cluster.startTerm(of: 1, with: [2])
    cluster.dropAll()
    let missingMessage = #expect(throws: Violation.self) { try cluster.deliver(.appendEntries, from: 1, to: 2) }
    #expect(missingMessage?.category == .progress)

    try cluster.commitLog(of: 1, with: [2])
    #expect(cluster.commitIndex(1) == 1)

    cluster.isolate(3)
    cluster.dropAll()
    let stalledReplication = #expect(throws: Violation.self) { try cluster.replicateEntry(1, from: 1, to: 3) }
    #expect(stalledReplication?.category == .progress)
  }

  @Test("a required situation that does not occur is a failure only if all conventions are enforced")
  func missingSituation() throws {
    // `reached` checks that a test has produced the state that it needs.
    #expect(throws: Violation.self) { try startedCluster(enforcing: .all).reached(false, "a conflict") }
    #expect(try startedCluster(enforcing: .ignored).reached(false, "a conflict") == false)
  }

  @Test("a playground can continue past broken conventions", arguments: [false, true])
  func playground(ignoresConventions: Bool) throws {
    var playground = Playground(from: try startedCluster(enforcing: nil), abilities: [])
    if ignoresConventions { playground.ignoreConventions() }
    playground.execute("run 1000")
    #expect(playground.violation?.category == (ignoresConventions ? nil : .convention))
  }
}
