import Checkers
import LeaderElection
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Tests the methods with which a scripted test, or *script*, controls a cluster's messages and timers directly.
@Suite("Scripts", .deadline)
struct ScriptTests {
  private func startedCluster() throws -> CheckedCluster<ElectingServer> {
    var cluster = CheckedCluster<ElectingServer>(of: 3, seed: 1)
    try cluster.startAll()
    return cluster
  }

  @Test("a script can deliver, drop, withhold and duplicate messages without advancing time")
  func deliveries() throws {
    var cluster = try startedCluster()
    try cluster.fire(.election, of: 1)
    #expect(cluster.inFlight(.requestVote).map(\.receiver) == [2, 3])
    let withheld = try cluster.intercept(.requestVote, from: 1, to: 2)
    cluster.drop(.requestVote, of: [3])
    #expect(cluster.inFlight(.requestVote).isEmpty)
    try cluster.deliver(withheld)
    try cluster.deliver(withheld)
    #expect(cluster.inFlight(.requestVoteReply).count == 2)
    #expect(cluster.now == .start && cluster.coverage[.lostMessage] == 1)
    try cluster.deliverAll(.requestVoteReply)
    #expect(cluster.leader == 1)
  }

  @Test("a scripted run can continue with automatic deliveries and timeouts")
  func continuesUnscripted() throws {
    var cluster = try startedCluster()
    try cluster.fire(.election, of: 3)
    cluster.dropAll()
    try cluster.awaitLeader()
    #expect(cluster.coverage[.election] >= 2)
  }

  @Test("a script fails if it refers to a message that is not in flight or a timer that is not armed")
  func missing() throws {
    var cluster = try startedCluster()
    let missingMessage = #expect(throws: Violation.self) { try cluster.deliver(.requestVote, from: 1, to: 2) }
    #expect(missingMessage?.explanation == "Expected a RequestVote from S1 to S2 to be in flight, but there is none.")
    let unarmedTimer = #expect(throws: Violation.self) { try cluster.fire(.heartbeat, of: 1) }
    #expect(unarmedTimer?.explanation == "Expected S1's heartbeat timer to be armed, but it is not.")
  }

  @Test("a checked cluster reports its leader, whether servers agree on it, and unmet expectations")
  func queries() throws {
    var cluster = try startedCluster()
    #expect(cluster.leader == nil && !cluster.agree([1, 2, 3]))
    #expect(throws: Violation.self) { try cluster.awaitLeader(within: .milliseconds(1)) }
    let leader = try cluster.awaitLeader()
    #expect(cluster.agree([1, 2, 3]) && !cluster.agree(cluster.servers.subtracting([leader])))
    try cluster.expectNoElection(for: .seconds(1))
    try cluster.crash(leader)
    #expect(throws: Violation.self) { try cluster.expectNoElection(for: .seconds(1)) }
    #expect(throws: Violation.self) { try cluster.expectNoLeader(among: cluster.running, for: .seconds(1)) }
    #expect(cluster.summary(of: [leader]) == "\(leader) is down")
  }

  @Test("the random selection of faults varies by seed, and includes each fault about half of the time")
  func faultMixes() {
    let mixes = (1...200 as ClosedRange<UInt64>).map { seed in
      var simulation = Simulation<ElectingServer>(servers: 3, seed: seed)
      return simulation.world.drawFaults()
    }
    #expect(Set(mixes).count > 190)
    for disturbance in FaultMix.Disturbance.allCases {
      #expect(60...140 ~= mixes.count { $0.disturbances.contains(disturbance) })
    }
    #expect(60...140 ~= mixes.count { $0.loss == 0 })
  }
}
