// Former names of this suite's helpers, which students' own tests may still call.

import Checkers
import JournalProtocol
import LabSuite
import Simulator
import Vocabulary

@available(swift, deprecated: 7, renamed: "fifoLink")
let orderly = fifoLink

extension Cluster {
  @available(swift, deprecated: 7, renamed: "startFirstWriter()")
  mutating func begin() throws { try startFirstWriter() }

  @available(swift, deprecated: 7, renamed: "expectLog(_:through:rule:)")
  mutating func expectLog(_ words: String, through nodes: ServerSet? = nil, or property: Property) throws {
    try expectLog(words, through: nodes, rule: property)
  }

  @available(swift, deprecated: 7, renamed: "send(_:from:)")
  @discardableResult
  mutating func ask(_ request: JournalRequest, from client: ClientID = 1) throws -> JournalReply? {
    try send(request, from: client)
  }

  @available(swift, deprecated: 7, renamed: "send(_:from:expecting:_:)")
  mutating func ask(
    _ request: JournalRequest, from client: ClientID = 1, expecting expected: JournalReply,
    _ property: Property = .nodeReplies
  ) throws {
    try send(request, from: client, expecting: expected, property)
  }

  @available(swift, deprecated: 7, renamed: "startSegment(_:with:in:)")
  mutating func fill(_ first: Index, with words: String, in epoch: Epoch) throws {
    try startSegment(first, with: words, in: epoch)
  }

  @available(swift, deprecated: 7, renamed: "crashAtEveryPoint(of:check:)")
  mutating func crashEverywhere(in request: JournalRequest, check: (inout Cluster, Bool) throws -> Void) throws {
    try crashAtEveryPoint(of: request, check: check)
  }

  @available(swift, deprecated: 7, renamed: "expectSegments(_:rule:)")
  func expectSegments(_ expected: Segment..., or property: Property) throws {
    try expectSegments(expected, rule: property)
  }
}
