import Checkers
import LabSuite
import LeaderElection

/// The test harness for this lesson's server.
let lab = Lab<Submitted<ElectingServer>>(lesson: 1)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<ElectingServer>>

/// The scripted scenarios that later labs run too.
let scenarios = Scenarios(lab)
