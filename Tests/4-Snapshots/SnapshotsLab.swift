import Checkers
import LabSuite
import Persistence
@_exported import SafetyScenarios
import Snapshots

/// The test harness for this lesson.
let lab = Lab<Submitted<CompactingServer>>(lesson: 4)

/// The test harness for servers that save their state to disk.
let durableLab = Lab<Submitted<Durable<CompactingServer>>>(lesson: 4)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<CompactingServer>>

/// The scripted scenarios that later labs run too.
let scenarios = Scenarios(lab)
