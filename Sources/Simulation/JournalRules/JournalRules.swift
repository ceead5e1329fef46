// The JournalRules module checks the invariants of lesson 9's quorum journal. It imports no lesson, so it works for any
// design that follows the protocol in the JournalProtocol module.
//
// `JournalRules` is the `RuleSet`. It passes each request and reply to `EpochRules`. It learns a node's segments by
// sending a read to a copy of the node, and passes them to `SegmentRules`. `CallRules` compares what the clients report
// to their users with those segments.
//
// Harm is an epoch with two writers, finalized copies that differ, or a read that has a gap or misses an acknowledged
// edit. Those checks use `require`. All others use `conventions.require`, so that a search for harm can pass them.
//
// Start with `check(_:in:)` below.

import Checkers
import JournalProtocol
import Simulator
import Vocabulary

/// The invariants of a quorum journal.
public struct JournalRules: RuleSet {
  /// What is known about the event that a node is handling.
  private struct Progress {
    /// The request that the node has yet to answer.
    var request: (value: JournalRequest, number: UInt64, client: ClientID)?
    /// Whether the node has written to its disk since the last sync.
    var hasUnsyncedWrites = false
    /// Whether the node has synced since its latest request arrived.
    var hasSynced = false
  }

  private var progress: [ServerID: Progress] = [:]
  /// The nodes that have begun an event and not completed it. Their disks may or may not have its changes.
  private var midEvent: ServerSet = []
  private var epochs: EpochRules
  private var segments: SegmentRules
  private var calls = CallRules()
  private var conventions = Conventions.all

  /// Creates the rules for a journal that consists of these nodes.
  public init(nodes: ServerSet) {
    epochs = EpochRules(nodes: nodes)
    segments = SegmentRules(nodes: nodes)
  }

  /// Sets the conventions to enforce.
  public mutating func enforce(_ conventions: Conventions) {
    self.conventions = conventions
    epochs.conventions = conventions
    segments.conventions = conventions
  }

  /// Checks a node's event.
  public mutating func check<Server>(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {
    let node = step.server
    switch step.event {
    case .boot: progress[node] = Progress()
    case .request(let request, let client):
      // A test's own requests need not follow the protocol.
      try begin(request, from: client, at: node, isScripted: simulation.client(client) == nil)
    default: break
    }
    let hasConfirmed = try checkEffects(of: step)
    // Until a node has performed all of its effects, its memory is ahead of its disk.
    guard let server = simulation.server(node), !simulation.world.isWaiting(node) else {
      if step.event != .crash { midEvent.insert(node) }
      if hasConfirmed { segments.unobserved.insert(node) }
      return
    }
    try conventions.require(
      progress[node]?.request == nil, .convention(.nodeReplies),
      "Expected \(node) to reply to the request, but it did not.",
      advice: "Every request gets a reply, including one that the node refuses.")
    try epochs.checkPromise(step.event == .boot ? server.persistent.term : server.status.term, of: node)
    let copies = try Self.segments(of: server, named: node)
    if step.event == .boot, !midEvent.contains(node) { try segments.checkRecovered(copies, by: node) }
    midEvent.remove(node)
    try segments.update(copies, of: node)
  }

  /// Checks the outcomes that clients have reported since the last call.
  public mutating func checkCalls<Server>(in simulation: borrowing Simulation<Server>) throws(Violation) {
    do throws(Violation) {
      try calls.check(simulation.clients.moments, simulation.clients.calls, against: &segments)
    } catch {
      var violation = error
      violation.moment = simulation.world.now
      throw violation
    }
  }

  private mutating func begin(
    _ request: Request, from client: ClientID, at node: ServerID, isScripted: Bool
  ) throws(Violation) {
    guard let value = JournalRequest(request) else { return }
    progress[node]?.request = (value, request.number, client)
    progress[node]?.hasSynced = false
    guard !isScripted, case .segment(let first, let operation, let epoch) = value else { return }
    try epochs.checkOwner(of: epoch, is: client)
    switch operation {
    case .start: try segments.checkStart(first, by: client)
    case .append(let edits, let index):
      calls.record(Batch(edits: edits, index: index, segment: first, epoch: epoch), from: client)
    case .finalize, .prepare, .accept: break
    }
  }

  /// Checks that the node replies only when its disk is synced, and that the reply honors its promise.
  ///
  /// - Returns: whether the node sent a binding reply.
  private mutating func checkEffects(of step: Step) throws(Violation) -> Bool {
    let node = step.server
    var hasReplied = false
    var isBinding = false
    for effect in step.effects {
      switch effect {
      case .write:
        // A node that has already saved the request's changes may only be compacting its files.
        var explanation: String { "Expected \(node) to write before it replied, but it replied first." }
        try conventions.require(
          !isBinding || progress[node]?.hasSynced == true, .safety(.persistBeforeReply), explanation)
        try conventions.require(!hasReplied, .convention(.persistBeforeReply), explanation)
        progress[node]?.hasUnsyncedWrites = true
      case .sync:
        progress[node]?.hasUnsyncedWrites = false
        progress[node]?.hasSynced = true
      case .respond(let response, let client):
        let reply = JournalReply(response)
        isBinding = reply?.isBinding == true
        try conventions.require(
          !isBinding || progress[node]?.hasUnsyncedWrites != true, .safety(.persistBeforeReply),
          "Expected \(node) to sync its disk before it replied, but it replied first.")
        hasReplied = true
        guard let request = progress[node]?.request else { continue }
        progress[node]?.request = nil
        guard let reply, response.number == request.number, client == request.client else {
          throw Violation(
            .progress(.nodeReplies),
            "Expected \(node) to send \(request.client) a `JournalReply` to request #\(request.number), but it sent \(client) \(response)."
          )
        }
        try epochs.check(reply, to: request.value, from: client, by: node)
      default: break
      }
    }
    return isBinding
  }

  /// Returns a node's segments. A node is a value, so reading from a copy of it does not affect the run.
  package static func segments(of server: some RaftServer, named node: ServerID) throws(Violation) -> [Segment] {
    if let segments = reportedSegments(of: server) { return segments }
    throw Violation(
      .progress(.nodeReplies), "Expected \(node) to answer a Read request with its segments, but it did not.")
  }

  /// Returns the segments with which a copy of a node answers a Read request, or nil if it does not.
  static func reportedSegments(of server: some RaftServer) -> [Segment]? {
    var copy = server
    for case .respond(let response, _) in copy.receive(Request(number: 0, journal: .read), from: 1) {
      if case .segments(let segments)? = JournalReply(response) { return segments }
    }
    return nil
  }
}

extension JournalReply {
  /// Whether a writer relies on the node to remember the request after a crash.
  fileprivate var isBinding: Bool {
    switch self {
    case .granted, .prepared, .done: true
    case .promise, .segments, .fenced, .outOfSync: false
    }
  }
}

extension ServerSet {
  /// Returns whether more than half of these servers satisfy the condition.
  func majoritySatisfies(_ condition: (ServerID) -> Bool) -> Bool { filter(condition).count > count / 2 }
}
