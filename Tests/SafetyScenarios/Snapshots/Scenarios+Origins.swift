import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// A way in which a server comes by its log, its snapshot and its configuration.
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
  /// - Parameter work: makes a leader append entries. S6 is no member, but it may be added.
  package func everyOrigin(
    spareServers: Int = 0,
    work: @escaping (inout CheckedCluster<Server>, _ leader: ServerID) throws -> Void = { _, _ in }
  ) {
    let settings = Settings(snapshots: SnapshotSettings(interval: nil, maxLogSize: 0))
    lab.examine(servers: 5 + spareServers, voters: [1, 2, 3, 4, 5], settings: settings, link: inOrder) { cluster in
      try cluster.startTerm(of: 1, with: [2, 3])
      try cluster.commitLog(of: 1, with: [2, 3, 4, 5])
      try cluster.advance(1, without: [5], work)
      for first in Origin.allCases {
        try cluster.explore { cluster in
          try cluster.giveState(from: first, work)
          for second in Origin.allCases {
            try cluster.explore { cluster in
              try cluster.giveState(from: second, work)
              try cluster.explore { try $0.requestVote(for: 5) }
              try cluster.explore { cluster in
                try cluster.advance(1, without: [4, 5]) { _, _ in }
                try cluster.requestVote(for: 4)
              }
              try cluster.lead(2)
              if first == second { try cluster.sendAnotherSnapshot(from: 2, work) }
            }
          }
        }
      }
    }
  }
}

extension CheckedCluster where Server: CompactedLog {
  fileprivate typealias Work = (inout CheckedCluster, ServerID) throws -> Void

  fileprivate mutating func giveState(from origin: Origin, _ work: Work) throws {
    switch origin {
    case .receivedEntries: try advance(1, without: [5], work)
    case .takenSnapshot:
      try advance(1, without: [5], work)
      try compact(2)
    case .installedSnapshot:
      try advance(1, without: [2, 5], work)
      try compact(1)
      try replicate(from: 1, to: [2])
    case .recovery: try restart(2)
    }
  }

  /// Has a leader commit more entries, which the absent servers miss.
  fileprivate mutating func advance(_ leader: ServerID, without absent: ServerSet, _ work: Work) throws {
    try work(&self, leader)
    // The command is four times as large as a snapshot, so that compaction does not wait for a follower.
    try accept(command("c\(coverage.events)", size: 160), by: leader)
    let present = servers.subtracting(absent).subtracting([leader])
    try replicate(from: leader, to: present, expecting: "the followers to commit \(leader)'s log") { cluster in
      present.intersection([1, 2, 3, 4]).allSatisfy { cluster.commitIndex($0) == cluster.status(leader)?.last.index }
    }
    try deliverMessages(within: present.union([leader]))
    dropAll()
  }

  /// Has a server with an outdated log ask for S2's vote.
  fileprivate mutating func requestVote(for candidate: ServerID) throws {
    try campaign(candidate)
    try deliverMessages(within: [2, candidate])
  }

  /// Elects a server, which then brings S5 up to date. It hears from one server at a time.
  fileprivate mutating func lead(_ id: ServerID) throws {
    dropAll()
    try campaign(id)
    for voter: ServerID in [5, 4, 3] where !leads(id) { try exchange(.requestVote, from: id, to: voter) }
    try ensureEntryInTerm()
    for follower: ServerID in [5, 4, 3] { try replicate(from: id, to: [follower]) }
  }

  fileprivate mutating func sendAnotherSnapshot(from leader: ServerID, _ work: Work) throws {
    try advance(leader, without: [5], work)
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
