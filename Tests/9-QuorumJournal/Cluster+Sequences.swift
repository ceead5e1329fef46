import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Vocabulary

/// Checks every short sequence of requests to the node S1.
extension Cluster {
  /// Finds the sequences with a wrong result, and replays them with the usual checks, which categorize the failure.
  mutating func checkEverySequence() throws {
    // The search for those sequences needs no trace, and no limit on the number of events.
    var initialCluster = tracing(nil)
    initialCluster.end = nil
    var check = ExhaustiveCheck(depth: 4, from: [("a new node", try Node(initialCluster))])
    // Replies are recorded in their binary encoding, so that the expected ones can be decoded.
    check.query("lastPromise") { JournalReply.promise($0.promise).encoding }
    for first in Node.segmentStarts {
      check.query("\(first)") { JournalReply.segments($0.nonemptyCopies.filter { $0.first == first }).encoding }
    }
    check.query("restart") { node in
      var restarted = node.cluster
      return (try? restarted.expectRestart(with: node.nonemptyCopies)) != nil
    }
    for request in Node.requests {
      check.call("\(request)", if: { $0.allows(request) }) { node, _ in (try? node.send(request))?.encoding }
    }

    // `.node` is the table of expected results. These calls must not count as code coverage.
    let mismatches = try check.mismatches(with: .node)
    // Replay only one of the sequences that end in the same two calls and expect the same result.
    var replayedEndings: Set<[String?]> = []
    for mismatch in mismatches {
      let ending: [String?] = mismatch.path.calls.suffix(2) + [mismatch.expected]
      guard replayedEndings.insert(ending).inserted else { continue }
      do {
        try runOnCopy { try $0.replay(mismatch) }
      } catch var violation as Violation {
        violation.checkTitle = "Every short sequence of requests to a node has the specified results"
        throw violation
      }
    }
  }

  /// Sends a sequence's requests, and checks its last call, which is either a request or one of the queries.
  private mutating func replay(_ mismatch: ExhaustiveCheck<Node>.Mismatch) throws {
    let requests = mismatch.path.calls.map { text in Node.requests.first { "\($0)" == text } }
    for case let request? in requests.dropLast() { try send(request) }
    let node = try Node(self)

    // The table holds an expected reply as a printed array of bytes.
    let encoding = mismatch.expected.split { !$0.isNumber }.compactMap { UInt8($0) }
    let expected = try? JournalReply(encoding: encoding)
    switch (requests.last ?? nil, expected) {
    case (let request?, .fenced(let promise)?): try send(request, expecting: .fenced(by: promise), .fencing)
    case (let request?, let reply?): try send(request, expecting: reply)
    case (_, .segments(let copies)?):
      let otherCopies = node.nonemptyCopies.filter { "\($0.first)" != mismatch.path.calls.last }
      try expectEdits(of: (otherCopies + copies).sorted { $0.first < $1.first })
    case (_, let promise?): try send(.lastPromise, expecting: promise)
    case (_, nil): try expectRestart(with: node.nonemptyCopies)
    }
  }

  private mutating func expectRestart(with copies: [Segment]) throws {
    try restart(1)
    try expectEdits(of: copies)
  }
}

/// A cluster of one node, identified by what the node reports.
private struct Node: Hashable {
  /// The first indexes of the two segments that the requests refer to.
  static let segmentStarts: [Index] = [1, 3]

  static let requests: [JournalRequest] =
    [1, 2, 3].map(JournalRequest.newEpoch)
    + segmentStarts.flatMap { first in
      [1, 2].flatMap { epoch in operations(on: first, in: epoch).map { .segment(first, $0, in: epoch) } }
    }

  private static func operations(on first: Index, in epoch: Epoch) -> [SegmentOperation] {
    let batch = edits(epoch == 1 ? "a b" : "x y")
    let second = first.next
    return [
      .start, .prepare, .accept([batch[0]]), .accept(edits("a b")), .finalize(end: second), .finalize(end: second.next),
      .append([batch[0]], at: first), .append(batch, at: first), .append([batch[1]], at: second),
    ]
  }

  private(set) var cluster: Cluster
  let promise: Epoch
  private let copies: [Segment]

  init(_ cluster: Cluster) throws {
    self.cluster = cluster
    promise = cluster.term(1)
    copies = try cluster.segments(of: 1) ?? []
  }

  var nonemptyCopies: [Segment] { copies.filter { !$0.edits.isEmpty } }

  mutating func send(_ request: JournalRequest) throws -> JournalReply? {
    let reply = try cluster.send(request)
    self = try Node(cluster)
    return reply
  }

  /// Whether a correct writer can send the request, no other test awards points for it, and it breaks none of the
  /// rules.
  func allows(_ request: JournalRequest) -> Bool {
    if request == .newEpoch(promise) || (try? cluster.isImpossible(request)) == true { return false }
    // Only a crash in the middle of a batch leaves a copy that the batch overlaps, and `Segments` tests that.
    if case .segment(let first, .append(let edits, let index), let epoch) = request,
      let copy = copies.first(where: { $0.first == first && $0.epoch == epoch }),
      index < copy.end, index.advanced(by: edits.count) > copy.end
    {
      return false
    }
    var node = self
    return (try? node.send(request)) != nil
  }

  static func == (lhs: Node, rhs: Node) -> Bool { lhs.promise == rhs.promise && lhs.copies == rhs.copies }

  func hash(into hasher: inout Hasher) {
    hasher.combine(promise)
    hasher.combine(copies)
  }
}
