import Checkers
import LabSuite
import Membership
import Persistence
@_exported import SafetyScenarios
import Snapshots

/// Runs tests against this lesson's server. `Submitted` stands for the code under test.
let lab = Lab<Submitted<ReconfigurableServer>>(lesson: 5)

/// Runs tests against this lesson's server wrapped in `Durable`, so that it writes its state to disk.
let durableLab = Lab<Submitted<Durable<ReconfigurableServer>>>(lesson: 5)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<ReconfigurableServer>>

/// The scripted scenarios that later labs run too.
let scenarios = Scenarios(lab)
