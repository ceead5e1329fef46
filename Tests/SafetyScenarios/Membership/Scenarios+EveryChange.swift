import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Generated cases for membership changes.
extension Scenarios where Server: Reconfigurable {
  /// A new leader counts votes and acknowledgments at each stage of a change that keeps, adds or removes it.
  package func everyStageOfChange() {
    let changes: [(old: ServerSet, new: ServerSet)] = [
      ([1, 2, 3], [1, 4, 5]), ([1, 2, 3], [3, 4, 5]), ([3, 4, 5], [1, 2, 3, 4]),
    ]
    for (old, new) in changes { everyQuorum(of: old, during: .replace(with: new)) }
  }

  /// With joint consensus and with single-server changes, the leader of {S1, S2, S3} is asked for each change
  /// when it is ready, when another change is at any stage, and when it has just been elected again.
  ///
  /// - Parameter learners: the servers that it first makes learners.
  package func everyChange(also extraChanges: [MembershipChange] = [], learners: ServerSet = []) {
    let changes: [MembershipChange] =
      [
        .add(4), .remove(1), .remove(3), .replace(with: [1]), .replace(with: [1, 2, 4]),
        .replace(with: [1, 2, 3, 4, 5]),
      ]
      + extraChanges
    for settings in [Settings(), singleServerChanges] {
      lab.examine(servers: 5, voters: [1, 2, 3], settings: settings, link: .fifo) { cluster in
        try cluster.startTerm(of: 1, with: [2])
        try cluster.commitLog(of: 1, with: [2, 3])
        if !learners.isEmpty {
          try cluster.beginChange(.setLearners(learners), at: 1)
          try cluster.commitLog(of: 1, with: learners.union([2, 3]))
        }

        try cluster.requestEach(changes, reaching: [1, 2, 4, 5])
        try cluster.checkSafetyOnCopy { try $0.requestEachWithUncommittedEntry(changes) }
        try cluster.checkSafetyOnCopy { try $0.interruptCatchUp() }
        try cluster.checkSafetyOnCopy { try $0.requestEachAfterReelection(changes) }

        try cluster.beginChange(.add(5), at: 1)
        try cluster.requestEach(changes, reaching: [1, 4, 5])
        for _ in 1...2 where cluster.committedConfiguration.groups != [[1, 2, 3, 5]] {
          let previous = cluster.configuration(1)
          try cluster.replicate(from: 1, to: [2, 5], expecting: "S1 to continue the change") {
            $0.configuration(1) != previous || $0.committedConfiguration.groups == [[1, 2, 3, 5]]
          }
          try cluster.requestEach(changes, reaching: [1, 4, 5])
          try cluster.checkSafetyOnCopy { try $0.requestEachAfterReelection(changes) }
        }
      }
    }
  }
}

extension CheckedCluster where Server: Reconfigurable {
  /// Requests each change from S1 in a copy of the cluster, and lets it get as far as a group of servers can take it.
  fileprivate mutating func requestEach(_ changes: [MembershipChange], reaching group: ServerSet) throws {
    for change in changes {
      try checkSafetyOnCopy { cluster in
        guard try cluster.change(change, at: 1) == .accepted, cluster.leads(1) else { return }
        try cluster.fire(.heartbeat, of: 1)
        try cluster.deliverMessages(within: group)
      }
    }
  }

  /// S1 has a command to commit, but reaches only S4 and S5. The three are a majority of the five servers, but not of
  /// the current voters, so S1 must not count S4 and S5 while they catch up.
  fileprivate mutating func requestEachWithUncommittedEntry(_ changes: [MembershipChange]) throws {
    try propose(command("uncommitted"), to: 1)
    try requestEach(changes, reaching: [1, 4, 5])
  }

  /// S1 is deposed while it adds S4, and is elected again after S2 has changed the voters. The configuration that it
  /// was going to append is then outdated.
  fileprivate mutating func interruptCatchUp() throws {
    try beginChange(.add(4), at: 1)
    dropAll()
    try startTerm(of: 2, with: [3])
    try commitLog(of: 2, with: [1, 3])
    try beginChange(.add(5), at: 2)
    try fire(.heartbeat, of: 2)
    try deliverMessages(within: [1, 2, 3, 5])
    dropAll()
    try startTerm(of: 1, with: [3, 5])
    try run(for: .milliseconds(60))
  }

  /// S1's commit index may cover its last configuration, but no entry of its new term (a bug found in 2015).
  fileprivate mutating func requestEachAfterReelection(_ changes: [MembershipChange]) throws {
    dropAll()
    try depose(1)
    guard try attemptElections(of: 1, with: [2, 3]) else { return }
    try requestEach(changes, reaching: [1, 4, 5])
  }
}
