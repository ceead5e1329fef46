import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Generated cases for granting votes, and for counting votes and acknowledgments.
extension Scenarios where Server: ReplicatedLog {
  /// S1 gets its votes and acknowledgments one at a time, in clusters of odd and even sizes.
  package func everyClusterSize() {
    for count in 2...6 {
      lab.examine(servers: count, link: .fifo) { cluster in
        try cluster.electAndCommit(replyOrder: Array(cluster.servers.dropFirst()))
      }
    }
  }

  /// A new leader replicates entries of an earlier term one at a time. It created, received or recovered them.
  package func everyOriginOfOldEntries() {
    lab.examine(servers: 5, settings: oneEntryPerRequest, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2, 3])
      try cluster.append("old", at: 1)
      try cluster.replicate(from: 1, to: [2])
      cluster.dropAll()
      for (leader, restarts): (ServerID, Bool) in [(1, false), (1, true), (2, false), (2, true)] {
        try cluster.checkSafetyOnCopy { cluster in
          if restarts { try cluster.restart(leader) }
          if cluster.leads(leader) { try cluster.depose(leader) }
          try cluster.winTerm(for: leader, with: [3, 4])
          for follower: ServerID in [3, 4] { try cluster.replicate(from: leader, to: [follower]) }
        }
      }
    }
  }
}

extension Scenarios where Server: Reconfigurable {
  /// S3 makes these changes, and stops when all servers have one of the last change's configurations. S1 is then
  /// elected and commits, with votes and acknowledgments in several orders.
  package func everyQuorum(of voters: ServerSet, during changes: MembershipChange...) {
    let orders: [[ServerID]] = [[2, 3, 4, 5], [3, 2, 5, 4], [4, 5, 3, 2], [5, 2, 4, 3]]
    let followers: ServerSet = [1, 2, 4, 5]
    lab.examine(servers: 5, voters: voters, link: .fifo) { cluster in
      try cluster.winTerm(for: 3, with: voters)
      for change in changes {
        try cluster.commitLog(of: 3, with: cluster.configuration(3).members.intersection(followers))
        try cluster.beginChange(change, at: 3)
      }
      var tried: [Configuration] = []
      repeat {
        try cluster.replicate(from: 3, to: followers, expecting: "S3 to continue the change") {
          !(tried + [$0.committedConfiguration]).contains($0.configuration(3))
        }
        tried.append(cluster.configuration(3))
        try cluster.checkSafetyOnCopy { cluster in
          for id in followers { try cluster.replicateEntry(cluster.status(3)?.last.index ?? .zero, from: 3, to: id) }
          cluster.dropAll()
          for id in cluster.servers { try cluster.restart(id) }
          for order in orders { try cluster.checkSafetyOnCopy { try $0.electAndCommit(replyOrder: order) } }
        }
      } while tried.last?.isJoint == true
    }
  }
}

extension CheckedCluster where Server: ReplicatedLog {
  /// Has S1 win an election and commit two commands, with replies from one more server at a time.
  fileprivate mutating func electAndCommit(replyOrder order: [ServerID]) throws {
    // Votes from an election that S1 has lost must not count in the next one. The only voter leads at once.
    if !leads(1) { try campaign(1) }
    if order.count > 2 { try deliverMessages(within: [1, order[order.count - 1]]) }
    if leads(1) { try restart(1) }
    dropAll()
    if !leads(1) { try campaign(1) }
    for id in order where !leads(1) { try deliverMessages(within: [1, id]) }
    try require(leads(1), .progress(.liveness), "Expected S1 to become the leader with all votes, but it did not.")
    for number in 1...2 where leads(1) {
      try propose(command(number), to: 1)
      try fire(.heartbeat, of: 1)
      for id in order { try deliverMessages(within: [1, id]) }
    }
  }
}
