import ShardProtocol
import Simulator
import Vocabulary

// How the viewer and the terminal display a sharded store. A server's state is read with `peek`, so any design works.

extension Presentation {
  /// The presentation of a sharded store whose messages `ShardWording` describes.
  ///
  /// - Parameter command: describes one of the key-value store's encoded commands.
  static func shards(command: @escaping @Sendable ([UInt8]) -> String) -> Presentation {
    var presentation = Presentation()
    presentation.subjects = []
    presentation.legend = [
      (.filledCell, "shard, with its owner (G1) or version (v2)"), (.stripedCell, "frozen"),
      (.emptyCell, "absent, or not moving"),
      (.message, "request"), (.reply, "reply (hollow)"), (.refusal, "refusal"), (.lostMessage, "lost message"),
      (.cutLink, "cut link"), (.timer, "election timer"), (.heartbeat, "heartbeat"), (.entries, "log entry"),
    ]
    presentation.captions = [(.logs, "Each group has a log of its own.")]
    presentation.entryLabel = { entry in Request(loggedIn: entry).flatMap { label(of: $0, command) } }
    return presentation
  }

  private static func label(of logged: Request, _ command: ([UInt8]) -> String) -> String? {
    guard case .command(let bytes, _) = logged.call else { return "open" }
    guard let request = ShardRequest(bytes: bytes) else { return nil }
    return switch request {
    case .register: "register"
    case .query: "query"
    case .status: "status"
    case .begin(let map, _): "begin \(map.version)"
    case .finish(let version): "finish \(version)"
    case .get(_, let bytes), .write(_, let bytes, _): command(bytes)
    case .freeze(let shard, _): "freeze \(shard)"
    case .install(let shard, _, _): "install \(shard)"
    case .delete(let shard, _): "delete \(shard)"
    }
  }
}

extension RaftServer {
  /// Returns the cells that the viewer draws for a server of a sharded store: the maps in group 0, which is the
  /// directory, and the slots in any other group.
  func shardMarks(inGroup group: Int) -> [Presentation.Mark] {
    // A restarted server knows nothing until it has applied its log again.
    guard status.commitIndex > .zero else { return [] }
    if group == 0, case .maps(let maps)? = peek(.query) {
      let current = maps.current.mark("current", since: ShardMap())
      return [current] + (maps.pending.map { [$0.mark("pending", since: maps.current)] } ?? [])
    }
    guard group > 0, case .slots(let slots)? = peek(.status) else { return [] }
    return [.cells(label: "slots", zip(ShardMap.shards, slots).map { $1.cell(of: $0, in: group) })]
  }

  /// The maps and the shards that a server of a sharded store has, in words.
  var shardDetails: [Presentation.Field] {
    if case .maps(let maps)? = peek(.query), maps != DirectoryMaps() {
      let pending = maps.pending.map { [Presentation.Field("pending", $0.description)] } ?? []
      return [Presentation.Field("current", maps.current.description)] + pending
    }
    guard case .slots(let slots)? = peek(.status) else { return [] }
    return [("serving", SlotStatus.State.serving), ("frozen", .frozen)].compactMap { label, state in
      let shards = slots.indices.filter { slots[$0].state == state }.map { "\($0)" }
      return shards.isEmpty ? nil : Presentation.Field(label, shards.joined(separator: " "))
    }
  }
}

extension ShardMap {
  /// A cell for each shard with its owner. Only those whose owner differs from the earlier map's are filled.
  fileprivate func mark(_ label: String, since earlier: ShardMap) -> Presentation.Mark {
    let cells = owners.enumerated().map { shard, owner in
      Presentation.Cell(
        "\(shard)", note: "G\(owner)", style: earlier.owner(of: shard)?.id == owner ? .empty : .filled,
        color: UInt64(owner))
    }
    return .cells(label: "\(label): map \(version)", cells)
  }
}

extension SlotStatus {
  fileprivate func cell(of shard: Int, in group: Int) -> Presentation.Cell {
    let style: Presentation.Cell.Style =
      switch state {
      case .serving: .filled
      case .frozen: .striped
      case .absent: .empty
      }
    return Presentation.Cell("\(shard)", note: version == 0 ? "" : "v\(version)", style: style, color: UInt64(group))
  }
}
