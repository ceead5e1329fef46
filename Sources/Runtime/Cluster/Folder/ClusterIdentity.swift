import Bytes
import Vocabulary
import Wire

/// Which cluster a server belongs to, independent of the cluster's name and addresses.
///
/// Every new data folder gets a random number. A cluster is identified by its founders, the voters of its first
/// configuration, together with the numbers of their folders. The first leader has met a majority of the founders and
/// passes their numbers on before its entries. Any two majorities overlap, so two logs of one cluster always agree on
/// some founder's folder, and logs of different clusters never do.
///
/// The same numbers expose a server that has lost its folder, and with it its vote (§5.2).
package struct ClusterIdentity: Hashable, Sendable {
  /// The latest `RAFT RESET`. Servers that it left out may hold a conflicting log.
  struct Reset: Hashable, Sendable {
    /// When it was made, in nanoseconds since 1970, or 0. A count would repeat when a backup is restored twice.
    var time: UInt64 = 0
    var survivors: ServerSet = []
  }

  /// What a server does when it meets another one.
  enum Verdict: Equatable {
    case accept
    /// The other server must not be listened to, for this reason.
    case refuse(String)
    /// This server must not go on, for this reason.
    case stop(String)
  }

  /// The voters of the first configuration. Empty while a joining server has not met its cluster.
  var founders: ServerSet = []
  /// The folder number of every server that this one has met or heard of, including its own.
  var folders: [ServerID: UInt64]
  /// Whether the cluster is known to have a log. Until then a server takes on the identity of one that it meets.
  var isEstablished = false
  var reset = Reset()

  /// Decides whether `server`, which has this identity, can work with `peer`, which has `other`.
  func verdict(of server: ServerID, on peer: ServerID, with other: ClusterIdentity) -> Verdict {
    if isEstablished, other.isEstablished {
      guard hasSameFounding(as: other) else {
        return .refuse("the log of \(peer) belongs to another cluster; only a server with a new folder can join")
      }
      if let verdict = resetVerdict(of: server, on: peer, with: other.reset) { return verdict }
    } else if !isEstablished, !other.isEstablished, !founders.isEmpty, !other.founders.isEmpty,
      founders != other.founders
    {
      return .refuse(
        "\(peer) was started to found a cluster of \(other.founders), and \(server) one of \(founders); "
          + "founders need the same --servers, and all later servers need --join")
    }
    // Where only one of the two is established, its folder numbers count.
    if other.isEstablished || !isEstablished, let known = other.folders[server], known != folders[server] {
      return .stop("\(peer) knows it with another data folder, so its votes and entries are lost")
    }
    if isEstablished || !other.isEstablished, let known = folders[peer], known != other.folders[peer] {
      return .refuse("\(peer) has another folder than before, so it has lost its votes. \(Advice.replace(peer))")
    }
    return .accept
  }

  private func hasSameFounding(as other: ClusterIdentity) -> Bool {
    let knownToBoth = founders.union(other.founders).filter { folders[$0] != nil && other.folders[$0] != nil }
    return !knownToBoth.isEmpty && knownToBoth.allSatisfy { folders[$0] == other.folders[$0] }
  }

  private func resetVerdict(of server: ServerID, on peer: ServerID, with other: Reset) -> Verdict? {
    if reset.time > other.time, !reset.survivors.contains(peer) {
      return .refuse("the cluster was reset without \(peer), whose log may conflict with it")
    }
    if reset.time < other.time, !other.survivors.contains(server) {
      return .stop("the cluster was reset without it, and its log may conflict with the cluster's")
    }
    return nil
  }

  /// Learns what an accepted peer knows.
  mutating func merge(_ other: ClusterIdentity, of peer: ServerID) {
    // A peer with other founders may yet establish another cluster, which must not share a folder number with this one.
    guard other.isEstablished || (other.founders == founders && !founders.isEmpty) else { return }
    guard other.isEstablished || !isEstablished else { return folders[peer] = other.folders[peer] }
    let adopts = other.isEstablished && !isEstablished
    folders.merge(other.folders) { own, theirs in adopts ? theirs : own }
    if adopts || (other.isEstablished && founders.isEmpty) { founders = other.founders }
    if other.reset.time > reset.time { reset = other.reset }
    isEstablished = other.isEstablished
  }
}

extension ClusterIdentity: CustomStringConvertible {
  /// The founders with the beginning of their folder numbers, as in `S1=3fa2c1d0 S2=9b05688c S3=?`.
  package var description: String {
    founders.map { id in "\(id)=\(folders[id].map { String($0, radix: 16).prefix(8) } ?? "?")" }.joined(separator: " ")
  }
}

extension ClusterIdentity: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    founders.encode(into: &bytes)
    ServerSet(folders.keys).encode(into: &bytes)
    for (_, number) in folders.sorted(by: { $0.key < $1.key }) { bytes.append(number: number) }
    isEstablished.encode(into: &bytes)
    bytes.append(number: reset.time)
    reset.survivors.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(founders: try reader.value(), folders: [:])
    for id in try reader.value() as ServerSet { folders[id] = try reader.number() as UInt64 }
    isEstablished = try reader.value()
    reset = Reset(time: try reader.number(), survivors: try reader.value())
  }
}

/// Instructions that several error messages share.
enum Advice {
  /// How to replace a server whose folder cannot be used.
  static func replace(_ id: ServerID) -> String {
    "To replace it, run `raft remove \(id.number)`, start a server with --join, an unused --id and a new folder, and "
      + "run `raft add` for that id (see Notes/guides/operations.md)"
  }
}
