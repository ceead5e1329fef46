import Checkers
import LabSuite
import LogReplication
import Persistence

/// The test harness for this lesson.
let lab = Lab<Submitted<Durable<ReplicatingServer>>>(lesson: 3)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<Durable<ReplicatingServer>>>
