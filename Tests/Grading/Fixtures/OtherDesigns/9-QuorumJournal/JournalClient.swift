import Foundation
import JournalProtocol
import Vocabulary

/// The switch that a line of OpenSolution/variants.txt selects, if any.
private let variant = ProcessInfo.processInfo.environment["OWN_VARIANT"]

/// A client that tracks its progress in one enum. The open form's tests must accept it.
public struct JournalClient: ServiceClient {
  enum Phase: Hashable, Sendable {
    case idle, asking, fencing, reading
    case preparing(Index), accepting(Index, end: Index), finalizing(end: Index), starting(Index), writing(Int)
  }
  let nodes: ServerSet
  let timeout: Duration
  var phase = Phase.idle
  var queue: [[UInt8]] = []
  var number: UInt64 = 0
  var epoch = Epoch.zero
  var isWriter = false
  var first = Index(1), next = Index(1)
  var startNumber: UInt64 = 0
  var outOfSync = ServerSet(), waiting = ServerSet()
  var replies: [JournalReply] = []
  var quorum: Int { nodes.count / 2 + 1 }

  /// Creates a client.
  public init(of nodes: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    self.nodes = nodes
    timeout = settings.maxRetryTimeout
  }

  /// Starts or queues a command.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    queue.append(command)
    return phase == .idle ? begin() : []
  }

  mutating func begin() -> [ClientEffect] {
    guard !queue.isEmpty else { return [] }
    guard let command = JournalCommand(queue.removeFirst()) else { return finish(.refused("unknown command")) }
    switch command {
    case .takeOver:
      isWriter = false
      return send(.lastPromise, .asking)
    case .read: return send(.read, .reading)
    case .write(let edits):
      guard isWriter, !edits.isEmpty else { return finish(.refused("not the writer, or empty")) }
      return send(
        .segment(first, .append(edits, at: next), in: epoch), .writing(edits.count), to: nodes.subtracting(outOfSync))
    case .roll:
      guard isWriter else { return finish(.refused("not the writer")) }
      if first == next { return start(first) }
      return send(.segment(first, .finalize(end: next), in: epoch), .finalizing(end: next))
    }
  }

  mutating func start(_ index: Index) -> [ClientEffect] {
    outOfSync = ServerSet()
    startNumber = number + 1
    return send(.segment(index, .start, in: epoch), .starting(index))
  }

  mutating func send(_ request: JournalRequest, _ nextPhase: Phase, to targets: ServerSet? = nil) -> [ClientEffect] {
    number += 1
    phase = nextPhase
    waiting = targets ?? nodes
    replies = []
    let numbered = Request(number: number, journal: request)
    return waiting.map { .send(numbered, to: $0) } + [.armRetry(timeout...timeout)]
  }

  mutating func finish(_ outcome: CallOutcome) -> [ClientEffect] {
    phase = .idle
    return [.disarmRetry, .report(outcome)] + begin()
  }

  mutating func fail() -> [ClientEffect] {
    if phase != .reading || variant == "failedReadStopsWriter" { isWriter = false }
    return finish(.unknown)
  }

  static func best(_ copies: [Segment]) -> Segment? {
    copies.filter { !$0.edits.isEmpty }.max {
      ($0.isFinalized ? 1 : 0, $0.epoch, $0.edits.count) < ($1.isFinalized ? 1 : 0, $1.epoch, $1.edits.count)
    }
  }

  /// Counts a reply, and moves to the next phase after a majority.
  public mutating func receive(_ response: Response, from node: ServerID) -> [ClientEffect] {
    guard let reply = JournalReply(response) else { return [] }
    if reply == .outOfSync, response.number >= startNumber, variant != "sendsToOutOfSync" { outOfSync.insert(node) }
    guard phase != .idle, response.number == number, waiting.remove(node) != nil else { return [] }
    if reply.isRefusal { return replies.count + waiting.count < quorum ? fail() : [] }
    replies.append(reply)
    guard replies.count >= quorum else { return [] }
    switch phase {
    case .idle: return []
    case .asking:
      epoch =
        (replies.compactMap { reply -> Epoch? in if case .promise(let epoch) = reply { epoch } else { nil } }.max()
        ?? .zero).next
      return send(.newEpoch(epoch), .fencing)
    case .fencing:
      guard
        let last = replies.compactMap({ reply -> Index? in if case .granted(let index) = reply { index } else { nil } })
          .max()
      else { return start(1) }
      return send(.segment(last, .prepare, in: epoch), .preparing(last))
    case .preparing(let index):
      let copies = replies.compactMap { reply -> Segment? in if case .prepared(let found) = reply { found } else { nil }
      }
      guard var best = Self.best(copies) else { return start(index) }
      if variant == "recoversCommonPrefix", !best.isFinalized {
        for copy in copies where copy.epoch == best.epoch && copy.end < best.end { best = copy }
      }
      return send(.segment(index, .accept(best.edits), in: epoch), .accepting(index, end: best.end))
    case .accepting(let index, let end):
      return send(.segment(index, .finalize(end: end), in: epoch), .finalizing(end: end))
    case .finalizing(let end): return start(end)
    case .starting(let index):
      (first, next, isWriter) = (index, index, true)
      return finish(JournalResult.started(index, in: epoch).outcome)
    case .writing(let count):
      let index = next
      next = next.advanced(by: count)
      return finish(JournalResult.written(at: index).outcome)
    case .reading:
      let all = replies.flatMap { reply -> [Segment] in if case .segments(let found) = reply { found } else { [] } }
      var log: [Segment] = []
      var index = Index(1)
      while let best = Self.best(all.filter { $0.first == index }) {
        log.append(best)
        guard best.isFinalized else { break }
        index = best.end
      }
      return finish(JournalResult.log(log).outcome)
    }
  }

  /// Gives up on the command.
  public mutating func retryTimerFired() -> [ClientEffect] { phase == .idle ? [] : fail() }
}
