// Former names of this suite's helpers, which students' own tests may still call.

import Checkers
import LabSuite
import Simulator
import Vocabulary

@available(swift, deprecated: 7, renamed: "fastRetries")
let impatient = fastRetries

@available(swift, deprecated: 7, renamed: "describe(_:)")
func words(_ answer: Response.Answer?) -> String { describe(answer) }

@available(swift, deprecated: 7, renamed: "describe(_:)")
func words(_ answers: [Response.Answer]) -> String { describe(answers) }

extension CheckedCluster where Server: Service, Server.Client == SubmittedClient {
  @available(swift, deprecated: 7, renamed: "writeOldValueAndAwaitLeader()")
  mutating func begin() throws -> ServerID { try writeOldValueAndAwaitLeader() }

  @available(swift, deprecated: 7, renamed: "expectCompletion(of:within:)")
  mutating func finish(_ command: [UInt8], within limit: Duration) throws {
    try expectCompletion(of: command, within: limit)
  }
}

extension CheckedCluster where Server: Service {
  @available(swift, deprecated: 7, renamed: "sendRead(number:at:_:)")
  @discardableResult
  mutating func read(
    as number: UInt64, at server: ServerID, _ consistency: ReadConsistency? = .linearizable
  ) throws -> Step {
    try sendRead(number: number, at: server, consistency)
  }

  @available(swift, deprecated: 7, message: "Use expectRead(number:at:returns:_:within:_:advice:).")
  mutating func expect(
    _ value: String, as number: UInt64, at server: ServerID, _ property: Property, within limit: Duration,
    _ context: String, advice: String? = nil
  ) throws {
    try expectRead(number: number, at: server, returns: value, property, within: limit, context, advice: advice)
  }

  @available(swift, deprecated: 7, renamed: "expectNoStaleRead(number:at:_:_:)")
  func expectNothingOld(as number: UInt64, at server: ServerID, _ property: Property, _ context: String) throws {
    try expectNoStaleRead(number: number, at: server, property, context)
  }

  @available(swift, deprecated: 7, renamed: "replaceLeader(_:then:)")
  mutating func replace(_ leader: ServerID, _ write: (inout CheckedCluster) throws -> Void) throws -> Bool {
    try replaceLeader(leader, then: write)
  }
}
