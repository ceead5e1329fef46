import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Vocabulary

/// Checks every short sequence of requests to the node S1.
extension Cluster {
  /// Finds the sequences with a wrong result, and repeats them with the usual checks, which categorize the failure.
  mutating func checkEverySequence() throws {
    var start = tracing(nil)
    start.end = nil
    var check = ExhaustiveCheck(depth: 4, from: [("a new node", try Node(start))])
    // Replies are recorded in their binary encoding, so that the expected ones can be decoded.
    check.query("lastPromise") { JournalReply.promise($0.promise).encoding }
    for first in Node.segments {
      check.query("\(first)") { JournalReply.segments($0.nonempty.filter { $0.first == first }).encoding }
    }
    check.query("restart") { node in
      var restarted = node.cluster
      return (try? restarted.expectRestart(with: node.nonempty)) != nil
    }
    for request in Node.requests {
      check.call("\(request)", if: { $0.allows(request) }) { node, _ in (try? node.ask(request))?.encoding }
    }
    var repeated: Set<[String?]> = []
    for mismatch in try withoutCoverage({ try check.mismatches(with: .node) })
    where repeated.insert(mismatch.path.calls.suffix(2) + [mismatch.expected]).inserted {
      do {
        try branch { try $0.repeat(mismatch) }
      } catch var violation as Violation {
        violation.checkTitle = "Every short sequence of requests to a node has the specified results"
        throw violation
      }
    }
  }

  private mutating func `repeat`(_ mismatch: ExhaustiveCheck<Node>.Mismatch) throws {
    let requests = mismatch.path.calls.map { text in Node.requests.first { "\($0)" == text } }
    for case let request? in requests.dropLast() { try ask(request) }
    let node = try Node(self)
    let expected = try? JournalReply(encoding: mismatch.expected.split { !$0.isNumber }.compactMap { UInt8($0) })
    switch (requests.last ?? nil, expected) {
    case (let request?, .fenced(let promise)?): try ask(request, expecting: .fenced(by: promise), .fencing)
    case (let request?, let reply?): try ask(request, expecting: reply)
    case (_, .segments(let copies)?):
      let others = node.nonempty.filter { "\($0.first)" != mismatch.path.calls.last }
      try expectEdits(of: (others + copies).sorted { $0.first < $1.first })
    case (_, let promise?): try ask(.lastPromise, expecting: promise)
    case (_, nil): try expectRestart(with: node.nonempty)
    }
  }

  private mutating func expectRestart(with copies: [Segment]) throws {
    try restart(1)
    try expectEdits(of: copies)
  }
}

/// A cluster of one node, identified by what the node reports.
private struct Node: Hashable {
  static let segments: [Index] = [1, 3]

  static let requests: [JournalRequest] =
    [1, 2, 3].map(JournalRequest.newEpoch)
    + segments.flatMap { first in
      [1, 2].flatMap { epoch in operations(on: first, in: epoch).map { .segment(first, $0, in: epoch) } }
    }

  private static func operations(on first: Index, in epoch: Epoch) -> [SegmentOperation] {
    let (all, second) = (edits(epoch == 1 ? "a b" : "x y"), first.next)
    return [
      .start, .prepare, .accept([all[0]]), .accept(edits("a b")), .finalize(end: second), .finalize(end: second.next),
      .append([all[0]], at: first), .append(all, at: first), .append([all[1]], at: second),
    ]
  }

  private(set) var cluster: Cluster
  let promise: Epoch
  private let copies: [Segment]

  init(_ cluster: Cluster) throws {
    (self.cluster, promise, copies) = (cluster, cluster.term(1), try cluster.segments(of: 1) ?? [])
  }

  var nonempty: [Segment] { copies.filter { !$0.edits.isEmpty } }

  mutating func ask(_ request: JournalRequest) throws -> JournalReply? {
    let reply = try cluster.ask(request)
    self = try Node(cluster)
    return reply
  }

  /// Whether a writer can send the request, no other test charges for it, and it breaks none of the rules.
  func allows(_ request: JournalRequest) -> Bool {
    if request == .newEpoch(promise) || (try? cluster.isForeign(request)) == true { return false }
    // Only a crash in the middle of a batch leaves a copy that the batch overlaps, and `Segments` tests that.
    if case .segment(let first, .append(let edits, let index), let epoch) = request,
      let copy = copies.first(where: { $0.first == first && $0.epoch == epoch }),
      index < copy.end, index.advanced(by: edits.count) > copy.end
    {
      return false
    }
    var node = self
    return (try? node.ask(request)) != nil
  }

  static func == (one: Node, other: Node) -> Bool { (one.promise, one.copies) == (other.promise, other.copies) }

  func hash(into hasher: inout Hasher) {
    hasher.combine(promise)
    hasher.combine(copies)
  }
}
