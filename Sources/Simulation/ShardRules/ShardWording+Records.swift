import ShardProtocol
import Simulator
import Vocabulary

/// The data that a recording has for the messages of a sharded store.
extension ShardWording {
  func configure(_ decoder: inout ServiceDecoder) {
    decoder.request = { request in
      if case .command(let bytes, _) = request.call { ShardRequest(bytes: bytes).map { data(of: $0) } } else { nil }
    }
    decoder.response = { $0.reply.map { data(of: $0) } }
    decoder.loggedRequest = { Request(loggedIn: $0) }
    decoder.operation = { operation(of: $0) }
    decoder.state = { state(in: $0) }
    decoder.isRefusal = { ShardReply(bytes: $0)?.isRefusal ?? false }
    decoder.clientState = { response in
      guard case .maps(let maps)? = response.reply else { return nil }
      let owner = focus.flatMap { maps.current.owner(of: $0) }.map { ": G\($0.id)" } ?? ""
      return ("map \(maps.current.version)\(owner)", maps.current.version)
    }
  }

  private func data(of request: ShardRequest) -> RecordData {
    func data(_ kind: String, _ fields: [RecordData.Field] = [], label: String? = nil) -> RecordData {
      RecordData(kind, [.text("command", describe(request))] + fields, label: label ?? kind)
    }
    func step(_ kind: String, _ shard: Int, _ version: Int) -> RecordData {
      data(kind, [.number("shard", shard), .number("version", version)], label: "\(kind) \(shard)")
    }
    return switch request {
    case .register: data("Register")
    case .query: data("Query")
    case .status: data("Status")
    case .begin(let map, let call):
      data("Begin", [.number("version", map.version), .text("call", "\(call)")], label: "Begin map \(map.version)")
    case .finish(let version): data("Finish", [.number("version", version)], label: "Finish map \(version)")
    case .get(let shard, let bytes): data("Get", [.number("shard", shard)], label: command(bytes))
    case .write(let shard, let bytes, let call):
      data("Write", [.number("shard", shard), .text("call", "\(call)")], label: command(bytes))
    case .freeze(let shard, let version): step("Freeze", shard, version)
    case .install(let shard, let version, _): step("Install", shard, version)
    case .delete(let shard, let version): step("Delete", shard, version)
    }
  }

  private func data(of reply: ShardReply) -> RecordData {
    let label =
      switch reply {
      case .maps(let maps):
        maps.pending.map { "maps \(maps.current.version), \($0.version)" } ?? "map \(maps.current.version)"
      case .result(let bytes): resultLabel(bytes)
      case .contents: "contents"
      case .slots: "slots"
      default: describe(reply)
      }
    return RecordData("Response", label: label, isRefusal: reply.isRefusal)
  }
}

extension Response {
  fileprivate var reply: ShardReply? { if case .done(let bytes) = answer { ShardReply(bytes: bytes) } else { nil } }
}

extension ShardReply {
  fileprivate var isRefusal: Bool { [.wrongGroup, .stale, .conflict, .rejected, .expired].contains(self) }
}
