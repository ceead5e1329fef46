// The Topologies module compares the cost of Raft's log replication with fan-out, tree and chain replication.
//
// A `Topology` defines the servers to which each server forwards entries. `RelayServer` replicates a log along a
// topology and waits for all servers, without elections or recovery from failures. `ReplicationCost` simulates these
// wait-for-all topologies and Raft, and reports the commit latency and the traffic of the busiest server.
//
// The Models folder implements the replication models that braft's documentation compares, with clients, disks and
// reads: `BasicChain`, `PipelinedChain`, `MajorityTree` and `ClientFanOut`. `ModelCluster` simulates and measures them.
//
// Start with `Topology` below, then read RelayServer.swift and Models/ReplicationModel.swift.

import Vocabulary

/// The links along which entries travel from the first server to all others.
public protocol Topology: Hashable, Sendable {
  /// The servers to which a server forwards entries.
  static func successors(of id: ServerID, among servers: ServerSet) -> ServerSet
}

/// The first server sends to all others: primary and backups.
public enum FanOut: Topology {
  /// All others for the first server, none for the others.
  public static func successors(of id: ServerID, among servers: ServerSet) -> ServerSet {
    id == servers.min() ? servers.subtracting([id]) : []
  }
}

/// Each server sends to the next one, and the last one acknowledges (van Renesse and Schneider, *Chain Replication*,
/// OSDI 2004).
public enum Chain: Topology {
  /// The next server.
  public static func successors(of id: ServerID, among servers: ServerSet) -> ServerSet {
    ServerSet(servers.filter { $0.number == id.number + 1 })
  }
}

/// Each server sends to two others.
public enum Tree: Topology {
  /// The children of server n in a binary tree: 2n and 2n + 1.
  public static func successors(of id: ServerID, among servers: ServerSet) -> ServerSet {
    ServerSet(servers.filter { $0.number / 2 == id.number })
  }
}
