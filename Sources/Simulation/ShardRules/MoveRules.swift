import Checkers
import ShardProtocol
import Vocabulary

/// Checks that the directory has one map per version, and that movers carry out each map in a safe order.
///
/// A mover may rely on any response that a server has sent, whoever received it. A request is checked when it arrives,
/// which is no earlier than its mover decided to send it.
struct MoveRules {
  private struct MoveID: Hashable {
    let shard: Int
    let version: Int
  }

  /// What the groups have confirmed about a move.
  private struct Progress {
    var contents: [UInt8]?
    /// From then on, the slot ignores any other contents.
    var isInstalled = false
    var isDeleted = false
  }

  var conventions = Conventions.all
  private var maps = [0: ShardMap()]
  private var progress: [MoveID: Progress] = [:]

  // MARK: Responses

  /// Checks and records a group's reply to a request.
  mutating func check(
    _ reply: ShardReply, to request: ShardRequest, by server: ServerID, isDirectory: Bool
  ) throws(Violation) {
    switch (request, reply) {
    case (.query, .maps(let maps)) where isDirectory:
      for case let map? in [maps.current, maps.pending] { try record(map, from: server) }
    case (.begin(let map, _), .version(let version)) where isDirectory && version == map.version:
      try record(map, from: server)
    case (.freeze(let shard, let version), .contents(let contents)):
      let id = MoveID(shard: shard, version: version)
      let first = progress[id]?.contents ?? contents
      try conventions.require(
        first == contents || progress[id]?.isInstalled == true, .safety(.handoff),
        "\(server) returned shard \(shard), frozen for map \(version), with other contents than an earlier reply had.",
        advice: "Did a request change the frozen slot, or can the same contents have two encodings?")
      progress[id, default: Progress()].contents = first
    case (.install(let shard, let version, _), .ok):
      progress[MoveID(shard: shard, version: version), default: Progress()].isInstalled = true
    case (.freeze(let shard, let version), .moved), (.delete(let shard, let version), .ok):
      progress[MoveID(shard: shard, version: version), default: Progress()].isDeleted = true
    default: break
    }
  }

  private mutating func record(_ map: ShardMap, from server: ServerID) throws(Violation) {
    let earlier = maps[map.version] ?? map
    try require(
      earlier == map, .safety(.oneMap),
      "\(server) confirmed \(map), but the directory had confirmed \(earlier)."
        + (map.owners == earlier.owners ? " The groups are \(map.groups) instead of \(earlier.groups)." : ""))
    maps[map.version] = map
  }

  // MARK: Requests

  /// Checks a mover's request to the group that has these servers.
  func check(
    _ request: ShardRequest, from client: ClientID, to group: ServerSet, isDirectory: Bool
  ) throws(Violation) {
    switch request {
    case .freeze(let shard, let version):
      try conventions.require(
        maps[version] != nil && owners(of: shard, in: version).isMoving, .progress(.moveOrder),
        """
        \(client) asked to freeze shard \(shard) for map \(version), but the directory has confirmed no such map that \
        moves the shard. Nobody would ever install it.
        """)
    case .install(let shard, let version, let contents):
      try checkInstall(of: contents, MoveID(shard: shard, version: version), from: client, to: group)
    case .delete(let shard, let version):
      try conventions.require(
        progress[MoveID(shard: shard, version: version)]?.isInstalled == true, .safety(.moveOrder),
        """
        \(client) asked to delete shard \(shard) for map \(version) before its new owner had confirmed the install. If \
        \(client) failed now, the shard would be lost.
        """)
    case .finish(let version) where isDirectory:
      for shard in ShardMap.shards { try checkComplete(MoveID(shard: shard, version: version), finishedBy: client) }
    default: break
    }
  }

  private func checkInstall(
    of contents: [UInt8], _ id: MoveID, from client: ClientID, to group: ServerSet
  ) throws(Violation) {
    let (source, destination, isMoving) = owners(of: id.shard, in: id.version)
    var request: String { "\(client) asked \(group) to install shard \(id.shard) for map \(id.version)" }
    try conventions.require(
      destination?.servers.intersection(group).isEmpty == false, .safety(.moveOrder),
      "\(request), but the directory has confirmed no such map that gives the shard to that group.")
    // A slot that is serving already rejects the request.
    guard isMoving else { return }
    guard source != nil else {
      return try conventions.require(
        contents.isEmpty, .convention(.handoff), "\(request), with contents, but a new shard has no bytes.",
        advice: "What does the mover install for a shard that has no previous owner?")
    }
    try conventions.require(
      progress[id]?.contents != nil, .safety(.moveOrder), "\(request), but its previous owner has not frozen it.")
    try conventions.require(
      progress[id]?.contents == contents || progress[id]?.isInstalled == true, .safety(.handoff),
      "\(request), with other contents than its previous owner returned.",
      advice: "Which reply did the mover take these contents from?")
  }

  private func checkComplete(_ id: MoveID, finishedBy client: ClientID) throws(Violation) {
    let (source, _, isMoving) = owners(of: id.shard, in: id.version)
    guard isMoving else { return }
    var request: String { "\(client) asked the directory to finish map \(id.version), but shard \(id.shard)" }
    try conventions.require(
      progress[id]?.isInstalled == true, .safety(.moveOrder),
      "\(request) is not installed at its new owner. No later mover would look for its data where it is.")
    try conventions.require(
      source == nil || progress[id]?.isDeleted == true, .progress(.moveOrder),
      "\(request) is still frozen at its previous owner. If \(client) failed now, it could never return there.")
  }

  /// Returns a shard's owners before and in a version, and whether they differ.
  private func owners(of shard: Int, in version: Int) -> (old: ShardGroup?, new: ShardGroup?, isMoving: Bool) {
    let old = maps[version - 1]?.owner(of: shard)
    let new = maps[version]?.owner(of: shard)
    return (old, new, new != nil && old?.id != new?.id)
  }
}
