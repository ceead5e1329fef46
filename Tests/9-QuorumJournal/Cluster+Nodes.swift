import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Vocabulary

/// Helpers for tests that send their own requests to the node S1. A copy is the node's version of a segment, and the
/// cluster reports the epoch that the node has promised as its `term`.
extension Cluster {
  /// Delivers a request, and returns the reply. Returns nil if the node crashes first.
  @discardableResult
  mutating func send(_ request: JournalRequest, from client: ClientID = 1) throws -> JournalReply? {
    let step = try send(Request(number: UInt64(coverage.events), journal: request), from: client, to: 1)
    // Deliver the response, so that it appears next to its request in a failure report.
    try run(for: .milliseconds(10))
    return step.responses.first.flatMap { JournalReply($0.response) }
  }

  /// Returns whether the node's copy proves that no correct writer sends this request.
  func isImpossible(_ request: JournalRequest) throws -> Bool {
    guard case .segment(let first, let operation, let epoch) = request, epoch >= term(1) else { return false }
    if operation == .finalize(end: first) { return true }
    guard let copy = try segments(of: 1)?.first(where: { $0.first == first }) else { return false }
    // A finalized copy constrains every later writer. Any other copy records only what its own writer has sent.
    guard copy.isFinalized || copy.epoch == epoch else { return false }
    switch operation {
    case .prepare: return false
    case .start: return copy.state == .accepted || copy.epoch != epoch
    case .append(let edits, let index):
      let isPastEnd = index.advanced(by: edits.count) > copy.end
      return copy.state == .accepted || copy.epoch != epoch || copy.isFinalized && isPastEnd
    case .finalize(let end): return copy.state == .open ? end < copy.end : end != copy.end
    case .accept(let edits): return copy.state == .open || edits != copy.edits
    }
  }

  /// Delivers a request, and checks the reply.
  mutating func send(
    _ request: JournalRequest, from client: ClientID = 1, expecting expected: JournalReply,
    _ property: Property = .nodeReplies
  ) throws {
    let reply = try send(request, from: client)
    guard reply != expected else { return }
    // Refusing in another way does not affect the rest of the scenario, so that convention may go unenforced.
    let isOtherRefusal = expected.isRefusal && reply?.isRefusal != false
    let conventions = isOtherRefusal ? conventions : .all
    let check = try categorize(reply, to: request, insteadOf: expected, property)

    // Two copies can differ in a field that their descriptions omit.
    var difference = ""
    if case .prepared(let actualCopy?)? = reply, case .prepared(let expectedCopy?) = expected {
      difference = [actualCopy].hiddenDifference(from: [expectedCopy])
    }
    try conventions.require(
      false, check,
      """
      Expected S1 to answer "\(request)" with "\(expected)", but it answered "\(reply?.description ?? "nothing")".\
      \(difference)
      """)
  }

  /// Categorizes an unexpected reply. The simulator has already rejected one that breaks a promise.
  private func categorize(
    _ reply: JournalReply?, to request: JournalRequest, insteadOf expected: JournalReply, _ property: Property
  ) throws -> Check {
    guard let reply, !reply.isRefusal else { return expected.isRefusal ? .convention(property) : .progress(property) }
    let isUnsafe: Bool
    switch (request, expected, reply) {
    case (_, .granted(let expectedSegment?), .granted(let reportedSegment)):
      // Once a later segment has started, a majority has finalized this one and refuses to start it again.
      let isTooEarly = (reportedSegment ?? .zero) < expectedSegment
      if isTooEarly, try segments(of: 1)?.last?.first != expectedSegment { return .progress(property) }
      isUnsafe = isTooEarly
    case (_, .prepared(let expectedCopy?), .prepared(let actualCopy)):
      // `preserves` compares the edits, and the rank that a recovery would give each copy.
      isUnsafe = actualCopy.map { [$0].preserves([expectedCopy]) } != true
    case (_, .prepared(nil), .prepared(let actualCopy?)): isUnsafe = !actualCopy.edits.isEmpty
    case (.segment(_, .finalize, _), .outOfSync, .done): isUnsafe = true
    case (.segment(let first, .append(let edits, let index), let epoch), .outOfSync, .done):
      // Confirming a late duplicate does no harm.
      let copy = try segments(of: 1)?.first { $0.first == first }
      isUnsafe = copy?.epoch != epoch || (copy?.end ?? first) < index.advanced(by: edits.count)
    default: isUnsafe = false
    }
    return isUnsafe ? .safety(property) : .convention(property)
  }

  /// Starts the segment whose first index is `first`, and appends one edit for each word.
  mutating func startSegment(_ first: Index, with words: String, in epoch: Epoch) throws {
    try send(.segment(first, .start, in: epoch), expecting: .done)
    guard !words.isEmpty else { return }
    try send(.segment(first, .append(edits(words), at: first), in: epoch), expecting: .done)
  }

  /// Sends the requests that leave the node with these copies.
  mutating func store(_ copies: [Segment]) throws {
    for copy in copies {
      var operations: [SegmentOperation] = copy.state == .accepted ? [.accept(copy.edits)] : [.start]
      if copy.state != .accepted, !copy.edits.isEmpty { operations.append(.append(copy.edits, at: copy.first)) }
      if copy.isFinalized { operations.append(.finalize(end: copy.end)) }
      for operation in operations { try send(.segment(copy.first, operation, in: copy.epoch), expecting: .done) }
    }
  }

  /// Crashes the node at every point of a request, with many kinds of torn writes, and restarts it. `check` receives
  /// whether the node replied before it crashed.
  mutating func crashAtEveryPoint(of request: JournalRequest, check: (inout Cluster, Bool) throws -> Void) throws {
    var faults = MemoryDisk.Faults()
    faults.tearsWrites = true
    world { $0.setDiskFaults(faults, of: 1) }
    // A design may use any number of effects, so continue until the node has replied before its crash.
    var effectCount = 0
    var hasReplied = false
    while !hasReplied, effectCount < 50 {
      for seed in 1...24 as ClosedRange<UInt64> {
        try runOnCopy { cluster in
          cluster.world { $0.random = Random(seed: seed) }
          cluster.world { $0.crash(1, afterEffects: effectCount) }
          hasReplied = try cluster.send(request) != nil
          try cluster.restart(1)
          try check(&cluster, hasReplied)
        }
      }
      effectCount += 1
    }
  }

  /// Checks the node's copies that have edits.
  func expectEdits(of expected: [Segment]) throws {
    let actual = try segments(of: 1)?.filter { !$0.edits.isEmpty } ?? []
    try expect(actual, toBe: expected.filter { !$0.edits.isEmpty }, .nodeReplies)
  }

  /// Checks the node's copies.
  func expectSegments(_ expected: Segment..., rule property: Property = .nodeReplies) throws {
    try expectSegments(expected, rule: property)
  }

  /// Checks the node's copies.
  func expectSegments(_ expected: [Segment], rule property: Property) throws {
    try expect(segments(of: 1) ?? [], toBe: expected, property)
  }

  private func expect(_ actual: [Segment], toBe expected: [Segment], _ property: Property) throws {
    try conventions.require(
      actual == expected, actual.preserves(expected) ? .convention(property) : .safety(property),
      "Expected S1 to have \(expected.inWords), but it has \(actual.inWords)." + actual.hiddenDifference(from: expected)
    )
  }
}
