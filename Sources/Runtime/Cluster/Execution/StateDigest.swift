import Persistence
import Vocabulary

/// The checksum of a state at a position: a typed service's snapshot after a command, or the store after an entry.
package struct StateDigest: Hashable, Sendable {
  let position: Int
  let checksum: UInt32
}

extension StateDigest {
  package init(of snapshot: [UInt8], at position: Int) {
    var checksum = Checksum()
    checksum.add(snapshot[...])
    self.position = position
    self.checksum = checksum.value
  }
}

/// Compares a server's recent digests with those of its peers, whichever arrives first.
struct DigestComparison {
  /// The server's own digests, oldest first.
  private(set) var own: [StateDigest] = []
  private var peers: [ServerID: [StateDigest]] = [:]
  /// The peers whose states differed in the latest comparison.
  private(set) var divergent: ServerSet = []

  private static let historyLength = 16

  /// Records the server's own digest. Returns the peers that have newly diverged.
  mutating func add(_ digest: StateDigest) -> ServerSet {
    own = (own + [digest]).suffix(Self.historyLength)
    return compare(at: digest.position, with: ServerSet(peers.keys))
  }

  /// Records a peer's digest. Returns that peer if it has newly diverged.
  mutating func add(_ digest: StateDigest, of peer: ServerID) -> ServerSet {
    peers[peer] = (peers[peer, default: []] + [digest]).suffix(Self.historyLength)
    return compare(at: digest.position, with: [peer])
  }

  private mutating func compare(at position: Int, with servers: ServerSet) -> ServerSet {
    guard let digest = own.last(where: { $0.position == position }) else { return [] }
    let before = divergent
    for peer in servers {
      guard let other = peers[peer]?.last(where: { $0.position == position }) else { continue }
      if other == digest { divergent.remove(peer) } else { divergent.insert(peer) }
    }
    return divergent.subtracting(before)
  }
}
