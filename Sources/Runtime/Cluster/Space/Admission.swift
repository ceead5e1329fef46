import Dispatch
import KeyValue
import Synchronization
import Vocabulary

/// Passes requests to a server, except for the commands that a `Shortage` forbids.
///
/// The leader decides before it appends a request. If the state machine decided, servers with different limits would
/// disagree, and replaying an old log could drop acknowledged writes.
struct Admission {
  /// A command that is being tried on a copy of the state, in the background.
  private final class Preview: Sendable {
    let growth = Mutex<Int?>(nil)
  }

  var shortage = (level: Shortage.none, reason: "")
  private var previews: [(request: Request, client: ClientID, result: Preview)] = []
  /// The latest refused request of recent sessions. A copy of it must be refused too, even if there is room again.
  private var refused: [Request.Session: (number: UInt64, reason: String)] = [:]

  private static let maxRefusals = 4096
  private static let maxPreviews = 8
  /// How every reason for a refusal begins.
  static let prefix = "out of space: "

  var hasPreviews: Bool { !previews.isEmpty }
  private var reason: String { Self.prefix + shortage.reason + (shortage.level < .exhausted ? ". Delete data" : "") }

  mutating func deliver<Server: ProcessServer>(
    _ request: Request, from client: ClientID, to server: inout Server, previewingOn queue: DispatchQueue
  ) -> [Effect] {
    guard shortage.level > .none || !refused.isEmpty || hasPreviews,
      case .command(let batch, let session) = request.call
    else { return server.receive(request, from: client) }
    if refused[session]?.number == request.number { return refuse(request, from: client, by: server) }
    guard !previews.contains(where: { $0.client == client }) else { return [] }
    guard shortage.level > .none, server.status.isLeader else { return server.receive(request, from: client) }

    let command = server is any HasKeySpace && request.hasOneCommand ? try? Batch(decoding: batch).items.first : nil
    let redis = command?.first == BatchedRequest.writeTag ? try? BatchedRequest(decoding: command ?? []) : nil
    // It remains a write, so that the session returns the true result if an earlier copy was executed.
    let trimmed = redis.map { [BatchedRequest.writeTag] + $0.refusingAdditions(because: reason).bytes.dropFirst() }
    let accepted = trimmed.map { Request(number: request.number, .command(Batch([$0]).bytes, in: session)) } ?? request
    guard let growth = server.layer((any PreviewsCommands).self)?.growth(through: request, from: client) else {
      return server.receive(accepted, from: client)
    }
    if let keys = server.storeServer?.store.keys, let command {
      let isAllowed = allows(growth: keys.direction(ofChangeBy: trimmed ?? command))
      return isAllowed ? server.receive(accepted, from: client) : refuse(request, from: client, by: server)
    }
    // The client sends a dropped request again.
    guard previews.count < Self.maxPreviews else { return [] }
    let preview = Preview()
    previews.append((request, client, preview))
    queue.async { LargeStack.run { preview.growth.withLock { [result = growth()] in $0 = result } } }
    return []
  }

  /// Passes on or refuses the requests whose previews have finished.
  mutating func finishPreviews(for server: inout some ProcessServer) -> [Effect] {
    guard let (request, client, preview) = previews.first, let growth = preview.growth.withLock({ $0 }) else {
      return []
    }
    previews.removeFirst()
    return allows(growth: growth) ? server.receive(request, from: client) : refuse(request, from: client, by: server)
  }

  private func allows(growth: Int) -> Bool {
    switch shortage.level {
    case .none: true
    case .full: growth <= 0
    case .overfull: growth < 0
    case .exhausted: false
    }
  }

  private mutating func refuse(_ request: Request, from client: ClientID, by server: some ProcessServer) -> [Effect] {
    // Until it has applied the entries of earlier terms, a leader cannot tell that none of them is this request.
    let applied = server.persistent.position(at: server.status.commitIndex)
    guard case .command(_, let session) = request.call,
      applied == server.status.last || applied?.term == server.status.term
    else { return [] }
    if refused.count >= Self.maxRefusals, let oldest = refused.keys.min() { refused[oldest] = nil }
    if refused[session]?.number != request.number { refused[session] = (request.number, reason) }
    let answer = Response.Answer.refused(refused[session]?.reason ?? reason)
    let voters = server.configuration.voters
    return [
      .respond(Response(to: request.number, answer, members: voters, asOf: server.configurationIndex), to: client)
    ]
  }
}

extension BatchedRequest {
  /// The request with an `OOM` error in place of each command that adds data.
  fileprivate func refusingAdditions(because reason: String) -> Self {
    let refusal = KeyCommand(.reply, [Array("-OOM \(reason)\r\n".utf8)])
    return Self(
      pipelines: pipelines.map {
        Pipeline(version: $0.version, commands: $0.commands.map { $0.addsData ? refusal : $0 })
      })
  }
}

extension KeyCommand {
  fileprivate var addsData: Bool {
    [.set, .setMany, .append, .add].contains(operation) || commands.contains(where: \.addsData)
  }
}

extension KeySpace {
  /// 1 if a Swift client's command stores a value, -1 if a command deletes a key that exists, and otherwise 0.
  fileprivate func direction(ofChangeBy command: [UInt8]) -> Int {
    func deletes(_ command: KeyCommand) -> Bool {
      ([.delete, .getDelete].contains(command.operation) && command.arguments.contains { self[$0] != nil })
        || (command.operation == .flush && count > 0) || command.commands.contains(where: deletes)
    }
    if let swift = try? StoreCommand(command) {
      return swift.value != nil ? 1 : self[Array(swift.key.utf8)] == nil ? 0 : -1
    }
    return (try? BatchedRequest(decoding: command))?.pipelines.flatMap(\.commands).contains(where: deletes) == true
      ? -1 : 0
  }
}
