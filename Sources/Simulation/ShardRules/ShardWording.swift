import ShardProtocol
import Simulator
import Vocabulary

/// Describes the messages of a sharded store.
public struct ShardWording: Sendable {
  let command: @Sendable ([UInt8]) -> String
  private let result: @Sendable ([UInt8]) -> String
  /// Describes one of the store's results in a few characters.
  private(set) var resultLabel: @Sendable ([UInt8]) -> String
  /// Returns what a request for the unsharded store does.
  private(set) var storeOperation: @Sendable (Request) -> ReplicaState.Operation? = { _ in nil }
  /// The shard that the viewer emphasizes, if any.
  package var focus: Int?

  /// Creates the wording from functions that describe the key-value store's encoded commands and results.
  public init(command: @escaping @Sendable ([UInt8]) -> String, result: @escaping @Sendable ([UInt8]) -> String) {
    self.command = command
    self.result = result
    resultLabel = result
  }

  /// Creates the wording from that of the unsharded store.
  package init(store: Wording) {
    self.init(command: store.command, result: { store.outcome(.done($0)) })
    resultLabel = { store.decoder.response(Response(to: 0, .done($0), members: [], asOf: .zero))?.label ?? "" }
    storeOperation = store.decoder.operation
  }

  /// The wording for traces, reports and the viewer.
  public var wording: Wording {
    var wording = Wording()
    wording.presentation = .shards(command: command)
    wording.presentation?.focusedCell = focus.map { ($0, "shard \($0)") }
    configure(&wording.decoder)
    wording.request = { message in
      guard case .command(let bytes, _) = message.call, let request = ShardRequest(bytes: bytes) else {
        return message.description
      }
      return "#\(message.number) \(describe(request))"
    }
    wording.response = { response in
      guard case .done(let bytes) = response.answer, let reply = ShardReply(bytes: bytes) else {
        return response.description
      }
      return "#\(response.number) \(describe(reply))"
    }
    wording.command = { bytes in ShardCommand(bytes: bytes).map { describe($0) } ?? bytes.sizeInWords }
    wording.outcome = { outcome in
      if case .version(let version)? = ShardReply(outcome) { return "map \(version) is complete" }
      return ShardReply(outcome).map { describe($0) } ?? outcome.description
    }
    return wording
  }

  /// Describes a user's command.
  public func describe(_ command: ShardCommand) -> String {
    switch command {
    case .store(let bytes): self.command(bytes)
    case .admin(.join(let group)): "join group \(group.id)"
    case .admin(.leave(let id)): "remove group \(id)"
    case .admin(.move(let shard, let id)): "move shard \(shard) to group \(id)"
    case .admin(.resume): "resume"
    }
  }

  /// Describes a request.
  public func describe(_ request: ShardRequest) -> String {
    switch request {
    case .register: "Register"
    case .query: "Query"
    case .begin(let map, let call): "Begin map \(map.version), call \(call)"
    case .finish(let version): "Finish map \(version)"
    case .get(let shard, let bytes): "\(command(bytes)) in shard \(shard)"
    case .write(let shard, let bytes, let call): "\(command(bytes)) in shard \(shard), call \(call)"
    case .status: "Status"
    case .freeze(let shard, let version): "Freeze shard \(shard) for map \(version)"
    case .install(let shard, let version, let contents):
      "Install shard \(shard) for map \(version)\(contents.isEmpty ? "" : " with \(describe(contents: contents))")"
    case .delete(let shard, let version): "Delete shard \(shard) for map \(version)"
    }
  }

  /// Describes a reply.
  public func describe(_ reply: ShardReply) -> String {
    switch reply {
    case .registered(let caller): "caller \(caller)"
    case .maps(let maps):
      "map \(maps.current.version) is current\(maps.pending.map { ", map \($0.version) is pending" } ?? "")"
    case .version(let version): "began map \(version)"
    case .conflict: "conflict"
    case .result(let bytes): result(bytes)
    case .wrongGroup: "wrong group"
    case .expired: "caller expired"
    case .slots(let slots): "serving \(slots.count { $0.state == .serving }) of \(slots.count) shards"
    case .contents(let bytes): "frozen with \(describe(contents: bytes))"
    case .moved: "moved"
    case .ok: "ok"
    case .stale: "stale"
    case .rejected: "rejected"
    }
  }
}
