// Former names of this suite's helpers, which students' own tests may still call.

import Checkers
import LabSuite
import Simulator
import Vocabulary

extension CheckedCluster where Server: LeadershipTransferring {
  @available(swift, deprecated: 7, message: "Use exchangePreVote(from: candidate, to: voter).")
  mutating func ask(_ voter: ServerID, by candidate: ServerID) throws {
    try exchangePreVote(from: candidate, to: voter)
  }
}

extension CheckedCluster where Server: Reconfigurable {
  @available(swift, deprecated: 7, renamed: "awaitReadyLeader(within:)")
  @discardableResult
  mutating func awaitReadiness(within limit: Duration = .seconds(5)) throws -> ServerID {
    try awaitReadyLeader(within: limit)
  }

  @available(swift, deprecated: 7, renamed: "commitChange(_:at:expecting:within:)")
  mutating func make(
    _ change: MembershipChange, at leader: ServerID, _ expected: Configuration, within limit: Duration = .seconds(3)
  ) throws {
    try commitChange(change, at: leader, expecting: expected, within: limit)
  }

  @available(swift, deprecated: 7, renamed: "expectLeader(_:in:_:_:)")
  func expectStays(_ leader: ServerID, in term: Term, _ check: Check, _ context: String) throws {
    try expectLeader(leader, in: term, check, context)
  }
}
