import Bytes
import Vocabulary
import Wire

/// Identifies a server's cluster, independently of the cluster's name and addresses.
///
/// Every new data folder gets a random number. A cluster is identified by its founders (the voters of its first
/// configuration) and their folder numbers. The first leader sends the numbers of at least a majority ahead of its
/// entries. Any two majorities overlap, so two logs of the same cluster always agree on some founder's folder number,
/// and logs of different clusters never do.
///
/// The numbers also reveal a server that has lost its folder, and with it its vote (§5.2).
package struct ClusterIdentity: Hashable, Sendable {
  /// The latest `RAFT RESET`. Servers that it excluded may have a conflicting log.
  struct Reset: Hashable, Sendable {
    /// The time of the reset in nanoseconds since 1970, or 0. A counter would repeat if a backup were restored twice.
    var time: UInt64 = 0
    var survivors: ServerSet = []
  }

  /// The result of comparing identities with a peer.
  enum Verdict: Equatable {
    case accept
    /// The peer must be rejected, for the given reason.
    case refuse(String)
    /// This server must stop, for the given reason.
    case stop(String)
  }

  /// The voters of the first configuration. Empty until a joining server has connected to its cluster.
  var founders: ServerSet = []
  /// The folder number of every known server, including this one.
  var folders: [ServerID: UInt64]
  /// Whether the cluster is known to have a log. Until then, a server adopts the identity of an established peer.
  var isEstablished = false
  var reset = Reset()

  /// The founders to meet before the first election. A majority is not enough: its folders may be empty only because
  /// their volumes are not mounted, and the missing founder may have the data.
  var awaitedFounders: ServerSet { isEstablished ? [] : ServerSet(founders.filter { folders[$0] == nil }) }

  /// Decides whether `server`, which has this identity, can work with `peer`, which has `other`.
  func verdict(
    of server: ServerID, on peer: ServerID, with other: ClusterIdentity, optionNames: OptionNames = OptionNames()
  )
    -> Verdict
  {
    if isEstablished, other.isEstablished {
      guard hasSameFounding(as: other) else {
        return .refuse(
          "the log of \(peer) belongs to another cluster. Keep both data folders, because either may have the only "
            + "copy of its data, and check \(optionNames.folder) and \(optionNames.servers) on both servers")
      }
      if let verdict = resetVerdict(of: server, on: peer, with: other.reset) { return verdict }
    } else if !isEstablished, !other.isEstablished, !founders.isEmpty, !other.founders.isEmpty,
      founders != other.founders
    {
      return .refuse(
        "the initial members differ: \(peer) has \(other.founders), but \(server) has \(founders); "
          + "start all initial members with the same \(optionNames.servers), and later servers with \(optionNames.join)"
      )
    }
    // If only one side is established, its folder numbers are authoritative.
    if other.isEstablished || !isEstablished, let known = other.folders[server], known != folders[server] {
      return .stop("\(peer) recorded a different data folder for \(server), which had its votes and entries")
    }
    if isEstablished || !other.isEstablished, let known = folders[peer], known != other.folders[peer] {
      return .refuse(
        "\(peer) has a different data folder than before, so it has lost its votes. "
          + "\(optionNames.replacementAdvice(peer))"
      )
    }
    return .accept
  }

  /// Whether two identities agree on the founders' folders.
  func hasSameFounding(as other: ClusterIdentity) -> Bool {
    let knownToBoth = founders.union(other.founders).filter { folders[$0] != nil && other.folders[$0] != nil }
    return !knownToBoth.isEmpty && knownToBoth.allSatisfy { folders[$0] == other.folders[$0] }
  }

  /// A reset divides the cluster, and each side only rejects the other. Neither can tell whether the reset recovered
  /// from a disaster or was made on a stray copy, so stopping the excluded servers could stop a healthy majority.
  private func resetVerdict(of server: ServerID, on peer: ServerID, with other: Reset) -> Verdict? {
    if reset.time > other.time, !reset.survivors.contains(peer) {
      return .refuse("\(peer) was excluded when the cluster was reset, so its log may conflict with the cluster's log")
    }
    if reset.time < other.time, !other.survivors.contains(server) {
      return .refuse(
        "\(server) was excluded when the cluster was reset, according to \(peer): if the reset was intended, stop "
          + "\(server) and replace it; otherwise stop that \(peer)")
    }
    return nil
  }

  /// Merges in the identity of an accepted peer.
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
  /// The founders with a prefix of their folder numbers, as in `S1=3fa2c1d0 S2=9b05688c S3=?`.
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
