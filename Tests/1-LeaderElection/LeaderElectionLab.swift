// How to read the tests in this folder (Notes/guides/tests.md has more):
//
// - `lab.examine` runs a scenario on a simulated cluster, once per seed, and checks Raft's rules after every event.
//   Servers are numbered from 1, and S1 is server 1. The `absent` servers stay down, so that the test can start them
//   itself or `inject` messages in their name. Each event listed in `covering` must occur in at least one run.
// - `lab.inspect` runs a component test, which calls one type directly. These tests are in `Parts`.
// - The second argument of `require` classifies a failure, and names the rule that it violates
//   (Notes/reference/rules.md). `.safety` makes the harness search for harm, and `.progress` means that a cluster could
//   stall. `.convention` is a requirement of this course that is needed for neither safety nor progress.
// - `lab.enforcing` also checks the conventions of the given rules after every event. `conventions.require` checks a
//   convention only if it is being enforced.
// - `.graded` awards the points in points.txt, and cites the source of the rule, usually a section of the Raft paper.

import Checkers
import LabSuite
import LeaderElection

/// The test harness for this lesson's server.
let lab = Lab<Submitted<ElectingServer>>(lesson: 1)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<ElectingServer>>

/// The scripted scenarios that later labs run too.
let scenarios = Scenarios(lab)
