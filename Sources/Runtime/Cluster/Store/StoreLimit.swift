import KeyValue
import Vocabulary

/// Refuses commands that add data to a full store, which would otherwise outgrow a snapshot and never compact its log.
///
/// The leader decides before it appends a request. If the state machine decided, servers of different releases would
/// disagree, and replaying an old log could drop acknowledged writes.
struct StoreLimit {
  /// 3.5 GiB. The rest of `Compaction.maxSnapshotSize` is for the sessions, and for commands that are not yet applied.
  static let defaultSize = 7 << 29

  var maxSize = defaultSize
  /// The bytes of requests that may pass before the store is measured again.
  private var unchecked = 0
  /// The latest refused request of recent sessions. A copy of it must be refused too, even if there is room again.
  private var refused: [Request.Session: UInt64] = [:]
  private static let maxRefusals = 4096

  private var reason: String {
    "the store is full: a group holds at most \(maxSize) bytes. Delete keys, or use another group"
  }

  /// Makes the next request measure the store, which may have grown under another leader.
  mutating func invalidate() { unchecked = 0 }

  /// Passes a request to the server, without any commands that must be refused.
  mutating func deliver(_ request: Request, from client: ClientID, to server: inout some ProcessServer) -> [Effect] {
    if !refused.isEmpty, case .command(_, let session) = request.call, refused[session] == request.number {
      return [refusal(of: request, from: client, by: server)]
    }
    if unchecked <= 0 { unchecked = min(1 << 20, maxSize - ((server as? any StoreServer)?.storeSize ?? 0)) }
    defer { if case .command(let command, _) = request.call { unchecked -= 64 + command.count } }
    guard unchecked <= 0, server.status.isLeader, request.hasOneCommand,
      case .command(let batch, let session) = request.call,
      let command = try? Batch(decoding: batch).items.first
    else { return server.receive(request, from: client) }

    if let replacement = replacingAdditions(in: command) {
      let call = Request.Call.command(Batch([replacement]).bytes, in: session)
      return server.receive(Request(number: request.number, call), from: client)
    }
    // A `StoreResult` cannot express the error, so the whole request is refused, unless a copy was accepted.
    guard (try? StoreCommand(command))?.value != nil,
      (server as? any StoreServer)?.isNew(request.number, in: session, from: client) == true
    else { return server.receive(request, from: client) }
    if refused.count >= Self.maxRefusals, let oldest = refused.keys.min() { refused[oldest] = nil }
    refused[session] = request.number
    return [refusal(of: request, from: client, by: server)]
  }

  private func refusal(of request: Request, from client: ClientID, by server: some ProcessServer) -> Effect {
    let voters = server.configuration.voters
    let index = server.configurationIndex
    return .respond(Response(to: request.number, .refused(reason), members: voters, asOf: index), to: client)
  }

  /// Replaces the Redis commands that add data with errors. Returns nil unless `command` is a batch of Redis writes.
  private func replacingAdditions(in command: [UInt8]) -> [UInt8]? {
    guard command.first == BatchedRequest.writeTag, let call = try? BatchedRequest(decoding: command) else {
      return nil
    }
    let pipelines = call.pipelines.map { $0.refusingAdditions(because: reason) }
    // It remains a write, so that the session returns the true result if an earlier copy was executed.
    return [BatchedRequest.writeTag] + BatchedRequest(pipelines: pipelines).bytes.dropFirst()
  }
}

extension BatchedRequest.Pipeline {
  /// The pipeline with an `OOM` error in place of each command that adds data.
  func refusingAdditions(because reason: String) -> Self {
    let refusal = KeyCommand(.reply, [Array("-OOM \(reason)\r\n".utf8)])
    return Self(version: version, commands: commands.map { $0.addsData ? refusal : $0 })
  }
}

extension KeyCommand {
  fileprivate var addsData: Bool {
    [.set, .setMany, .append, .add].contains(operation) || commands.contains(where: \.addsData)
  }
}
