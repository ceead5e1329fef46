import Checkers
import LabSuite
import LogReplication
@_exported import SafetyScenarios

/// The test harness for this lesson's server.
let lab = Lab<Submitted<ReplicatingServer>>(lesson: 2)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<ReplicatingServer>>

/// The scripted scenarios that later labs run too.
let scenarios = Scenarios(lab)
