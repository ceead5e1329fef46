import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// A way in which a server obtains its log, its snapshot and its configuration.
private enum Origin: CaseIterable {
  case receivedEntries, takenSnapshot, installedSnapshot, recovery
}

/// Generated cases in which all messages come from the servers under test.
///
/// A server may keep a second copy of some state, and update it on only one of the paths that change that state. The
/// mistake shows only when the state comes from another path, and is then used in the role that reads the copy.
extension Scenarios where Server: CompactedLog {
  /// S2 gets its state from every sequence of two origins within one term, and then uses it in every role. S1 is the
  /// first leader, and S5 misses everything until then.
  ///
  /// - Parameter work: makes a leader append entries. The spare servers, from S6 on, are not members, but it may add
  /// them.
  package func everyOrigin(
    spareServers: Int = 0,
    work: @escaping (inout CheckedCluster<Server>, _ leader: ServerID) throws -> Void = { _, _ in }
  ) {
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, maxLogSize: 0))
    lab.examine(servers: 5 + spareServers, voters: [1, 2, 3, 4, 5], settings: settings, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2, 3])
      try cluster.commitLog(of: 1, with: [2, 3, 4, 5])
      try cluster.commitMore(at: 1, without: [5], work)
      for firstOrigin in Origin.allCases {
        try cluster.checkSafetyOnCopy { cluster in
          try cluster.giveS2State(from: firstOrigin, work)
          for secondOrigin in Origin.allCases {
            try cluster.checkSafetyOnCopy { cluster in
              try cluster.giveS2State(from: secondOrigin, work)
              try cluster.checkSafetyOnCopy { try $0.requestS2Vote(for: 5) }
              try cluster.checkSafetyOnCopy { cluster in
                try cluster.commitMore(at: 1, without: [4, 5]) { _, _ in }
                try cluster.requestS2Vote(for: 4)
              }
              try cluster.electAndReplicate(2)
              if firstOrigin == secondOrigin { try cluster.sendAnotherSnapshot(from: 2, work) }
            }
          }
        }
      }
    }
  }
}

extension CheckedCluster where Server: CompactedLog {
  /// Makes the given leader append entries of a later lesson, such as configurations.
  fileprivate typealias AppendWork = (inout CheckedCluster, ServerID) throws -> Void

  /// Changes S2's state in the way that `origin` names.
  fileprivate mutating func giveS2State(from origin: Origin, _ work: AppendWork) throws {
    switch origin {
    case .receivedEntries: try commitMore(at: 1, without: [5], work)
    case .takenSnapshot:
      try commitMore(at: 1, without: [5], work)
      try compact(2)
    case .installedSnapshot:
      try commitMore(at: 1, without: [2, 5], work)
      try compact(1)
      try replicate(from: 1, to: [2])
    case .recovery: try restart(2)
    }
  }

  /// Has a leader commit more entries, which the absent servers miss.
  fileprivate mutating func commitMore(at leader: ServerID, without absent: ServerSet, _ work: AppendWork) throws {
    try work(&self, leader)
    // The command is four times as large as a snapshot, which is the log size at which a leader stops postponing
    // compaction for a lagging follower.
    try accept(command("c\(coverage.events)", size: 160), by: leader)
    let followers = servers.subtracting(absent).subtracting([leader])
    try replicate(from: leader, to: followers, expecting: "the followers to commit \(leader)'s log") { cluster in
      followers.intersection([1, 2, 3, 4]).allSatisfy { cluster.commitIndex($0) == cluster.status(leader)?.last.index }
    }
    try deliverMessages(within: followers.union([leader]))
    dropAll()
  }

  /// Has a server with an outdated log ask for S2's vote.
  fileprivate mutating func requestS2Vote(for candidate: ServerID) throws {
    try campaign(candidate)
    try deliverMessages(within: [2, candidate])
  }

  /// Elects a server, which then brings S5 up to date. It exchanges messages with one server at a time.
  fileprivate mutating func electAndReplicate(_ id: ServerID) throws {
    dropAll()
    try campaign(id)
    for voter: ServerID in [5, 4, 3] where !leads(id) { try exchange(.requestVote, from: id, to: voter) }
    try ensureEntryInTerm()
    for follower: ServerID in [5, 4, 3] { try replicate(from: id, to: [follower]) }
  }

  /// Has a leader send S5 a newer snapshot, and then restarts both.
  fileprivate mutating func sendAnotherSnapshot(from leader: ServerID, _ work: AppendWork) throws {
    try commitMore(at: leader, without: [5], work)
    try compact(leader)
    try replicate(from: leader, to: [5])
    for id in [leader, 5] { try restart(id) }
  }
}

extension Scenarios where Server: Reconfigurable {
  /// Like `everyOrigin`, but the members change each time.
  package func everyOriginOfConfiguration() {
    everyOrigin(spareServers: 1) { cluster, leader in
      try cluster.change(cluster.configuration(leader).voters.contains(6) ? .remove(6) : .add(6), at: leader)
    }
  }
}
