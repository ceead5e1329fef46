import Availability
import Checkers
import LabSuite
import Persistence
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Runs tests against this lesson's server. `Submitted` marks the code under test, which the grader runs in a separate
/// process.
let lab = Lab<Submitted<AvailableServer>>(lesson: 7)

/// Runs tests against this lesson's server wrapped in `Durable`, so that it writes its state to disk.
let durableLab = Lab<Submitted<Durable<AvailableServer>>>(lesson: 7)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<AvailableServer>>

/// Returns a configuration with these voters and learners.
func voters(_ voters: ServerSet, learners: ServerSet = []) -> Configuration {
  Configuration(voters: voters, learners: learners)
}

/// The default maximum election timeout.
let electionTimeout = ElectionSettings().timeout.upperBound

/// Enforces a rule's conventions in short mixed runs, which reach situations that a scripted scenario does not. They
/// are too few to cover every pair of features and faults.
func examineUnderFaults(_ rule: Property, seeds: Int, at location: SourceLocation = #_sourceLocation) {
  lab.enforcing(rule).auditing(.availability).examineMix(servers: 5, seeds: seeds, coversPairs: false, at: location) {
    cluster in
    // Also check, after every event, the rules on which lesson 8's leases depend.
    cluster.auditors.append(LeaseRules())
    try cluster.run(for: .seconds(4), mixing: [.propose, .compact, .change, .setLearners, .transfer])
  }
}

/// Runs a scenario under every partition of a cluster with two learners, and of the joint configurations that promote a
/// learner and demote a voter. The scenario also receives the leader's side of the partition.
func examineEveryPartition(
  at location: SourceLocation = #_sourceLocation, _ scenario: @escaping (inout Cluster, LeaderSide) throws -> Void
) {
  lab.examine(servers: 5, voters: [1, 2, 3], link: .fifo, at: location) { cluster in
    let leader = try cluster.awaitReadyLeader()
    try cluster.commitChange(.setLearners([4, 5]), at: leader, expecting: voters([1, 2, 3], learners: [4, 5]))
    let follower = ServerID(leader.number % 3 + 1)
    let demotion = MembershipChange.setLearners([follower, 4, 5])
    try cluster.inEveryPartition(around: leader, alsoDuring: [.add(4), demotion], scenario)
  }
}
