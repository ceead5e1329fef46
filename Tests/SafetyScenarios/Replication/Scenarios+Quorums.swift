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
      try cluster.accept(command("old"), by: 1)
      try cluster.replicate(from: 1, to: [2])
      cluster.dropAll()
      for (leader, restarts): (ServerID, Bool) in [(1, false), (1, true), (2, false), (2, true)] {
        try cluster.checkSafetyOnCopy { cluster in
          if restarts { try cluster.restart(leader) }
          if cluster.leads(leader) { try cluster.depose(leader) }
          try cluster.startTerm(of: leader, with: [3, 4])
          for follower: ServerID in [3, 4] { try cluster.replicate(from: leader, to: [follower]) }
        }
      }
    }
  }

  /// S3 asks S2 for its vote with every term and log near S2's own, whatever S2 has done in its term.
  ///
  /// - Parameter kinds: the messages that request a vote.
  package func everyVoteRequest(_ kinds: [(RequestVote) -> Message] = [Message.requestVote]) {
    let earlierVoteRequests = kinds.map { $0(RequestVote(term: 3, last: at(2, 2))) }
    let appendRequest = Message.appendEntries(
      AppendEntries(term: 3, previous: at(2, 2), entries: [Entry(term: 3, .noop)], commitIndex: 1))
    // What S2 may have received from S1 in term 3: a vote request, an entry, or both.
    let earlierInputs = earlierVoteRequests.flatMap { [[$0], [$0, appendRequest]] } + [[appendRequest]]
    let lastPositions = [.origin, at(1, 3), at(2, 1), at(2, 2), at(2, 3)]
    let requests = ([2, 3, 4] as [Term]).flatMap { term in
      lastPositions.filter { $0.term < term }.map { RequestVote(term: term, last: $0) }
    }
    let messages = kinds.flatMap { requests.map($0) }

    lab.examine(servers: 3, absent: [1, 2, 3]) { cluster in
      func injectEachRequest(_ cluster: inout CheckedCluster<Server>) throws {
        for keepsStickiness in [true, false] {
          if !keepsStickiness { try cluster.endStickiness() }
          for message in messages { try cluster.checkSafetyOnCopy { try $0.inject(message, from: 3, to: 2) } }
        }
      }

      try cluster.start(2, holding: [2, 2])
      for earlierMessages in earlierInputs {
        try cluster.checkSafetyOnCopy { cluster in
          for message in earlierMessages { try cluster.inject(message, from: 1, to: 2) }
          try injectEachRequest(&cluster)
        }
      }

      // S2 is a candidate, and then the leader.
      try cluster.campaign(2)
      try injectEachRequest(&cluster)
      try cluster.inject(.requestVoteReply(RequestVote.Reply(term: 3, granted: true)), from: 1, to: 2)
      try injectEachRequest(&cluster)
    }
  }
}

extension Scenarios where Server: Reconfigurable {
  /// S1 gets its votes and acknowledgments in several orders. All logs consist of these configurations.
  package func everyQuorum(in configurations: [Configuration]) {
    let log = configurations.map { Entry(term: 1, .configuration($0)) }
    let orders: [[ServerID]] = [[2, 3, 4, 5], [3, 2, 5, 4], [4, 5, 3, 2], [5, 2, 4, 3]]
    lab.examine(servers: 5, absent: ServerSet(first: 5), link: .fifo) { cluster in
      for id in cluster.servers { try cluster.start(id, with: PersistentState(term: 1, entries: log)) }
      for order in orders { try cluster.checkSafetyOnCopy { try $0.electAndCommit(replyOrder: order) } }
    }
  }
}

extension CheckedCluster where Server: ReplicatedLog {
  /// Has S1 win an election and commit two commands, with replies from one more server at a time.
  fileprivate mutating func electAndCommit(replyOrder order: [ServerID]) throws {
    // Votes from an election that S1 has lost must not count in the next one.
    try campaign(1)
    if order.count > 2 { try deliverMessages(within: [1, order[order.count - 1]]) }
    if leads(1) { try depose(1) }
    dropAll()
    try campaign(1)
    for id in order where !leads(1) { try deliverMessages(within: [1, id]) }
    try require(leads(1), .progress(.liveness), "Expected S1 to become the leader with all votes, but it did not.")
    for number in 1...2 where leads(1) {
      try propose(command(number), to: 1)
      try fire(.heartbeat, of: 1)
      for id in order { try deliverMessages(within: [1, id]) }
    }
  }
}
