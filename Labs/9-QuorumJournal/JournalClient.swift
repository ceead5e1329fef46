import JournalProtocol
import Vocabulary

/// A client of the journal. Any client can read, and a client becomes the writer when its user tells it to take over.
///
/// The client executes one command at a time. It sends each request once, and gives up on the command if no majority
/// has executed the request within `ServiceSettings.maxRetryTimeout`.
public struct JournalClient: ServiceClient {
  private let nodes: Configuration
  private let timeout: Duration
  private var writer = Writer()
  /// The commands that wait for the current one to end, oldest first.
  private var queue: [[UInt8]] = []
  /// The request in progress.
  private var current: QuorumCall?
  private var lastNumber: UInt64 = 0
  /// The number of the request that started the current segment.
  private var startNumber: UInt64 = 0
  /// The nodes that have missed a part of the current segment. They would refuse every further batch.
  private var outOfSync: ServerSet = []

  /// Creates a client for the journal that consists of these nodes.
  public init(of nodes: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    self.nodes = Configuration(voters: nodes)
    timeout = settings.maxRetryTimeout
  }

  /// Submits an encoded `JournalCommand`. If another command is in progress, this one is queued.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    queue.append(command)
    return current == nil ? beginNextCommand() : []
  }

  /// Counts a node's reply, and moves on once the request has succeeded or failed.
  public mutating func receive(_ response: Response, from node: ServerID) -> [ClientEffect] {
    guard let reply = JournalReply(response) else { return [] }
    // A slow node's refusal usually arrives after the majority has finished that request.
    if reply == .outOfSync, response.number >= startNumber { outOfSync.insert(node) }
    guard var call = current, response.number == call.number else { return [] }
    call.count(reply, from: node)
    current = call
    if call.hasSucceeded { return perform(writer.advance(after: call.request, call.replies)) }
    return call.hasFailed ? perform(writer.fail(call.request)) : []
  }

  /// Gives up on the request in progress.
  public mutating func retryTimerFired() -> [ClientEffect] {
    guard let call = current else { return [] }
    return perform(writer.fail(call.request))
  }

  private mutating func beginNextCommand() -> [ClientEffect] {
    guard !queue.isEmpty else { return [] }
    guard let command = JournalCommand(queue.removeFirst()) else {
      return perform(.report(.refused("this is not a journal command")))
    }
    return perform(writer.begin(command))
  }

  private mutating func perform(_ move: Writer.Move) -> [ClientEffect] {
    switch move {
    case .ask(let request): return ask(request)
    case .report(let outcome):
      current = nil
      return [.disarmRetry, .report(outcome)] + beginNextCommand()
    }
  }

  private mutating func ask(_ request: JournalRequest) -> [ClientEffect] {
    lastNumber += 1
    var recipients = nodes.voters
    switch request {
    case .segment(_, .start, _): (startNumber, outOfSync) = (lastNumber, [])
    case .segment(_, .append, _): recipients = recipients.subtracting(outOfSync)
    default: break
    }
    current = QuorumCall(number: lastNumber, request, to: recipients, of: nodes)
    let numbered = Request(number: lastNumber, journal: request)
    return recipients.map { .send(numbered, to: $0) } + [.armRetry(timeout...timeout)]
  }
}
