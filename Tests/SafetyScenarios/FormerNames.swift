// Former names of this module's helpers, which students' own tests may still call.

import Checkers
import LabSuite
import Simulator
import Vocabulary

@available(swift, deprecated: 7, renamed: "singleServerChanges")
package let oneAtATime = singleServerChanges

@available(swift, deprecated: 7, renamed: "oneEntryInFlight")
package let oneEntry = oneEntryInFlight

extension Property {
  @available(swift, deprecated: 7, renamed: "electionRules")
  package static let ofElections = electionRules

  @available(swift, deprecated: 7, renamed: "replicationRules")
  package static let ofReplication = replicationRules
}

extension Step {
  @available(swift, deprecated: 7, renamed: "installSnapshotOutcome")
  package var installation: InstallSnapshot.Reply.Outcome? { installSnapshotOutcome }
}

extension Scenarios where Server: ReplicatedLog {
  @available(swift, deprecated: 7, renamed: "recordMessages(_:_:in:)")
  package func record(_ kind: Message.Kind, _ commands: [String], in cluster: inout CheckedCluster<Server>) throws
    -> [Envelope]
  {
    try recordMessages(kind, commands, in: &cluster)
  }
}

extension CheckedCluster {
  @available(swift, deprecated: 7, renamed: "checkSafetyOnCopy(_:)")
  package mutating func explore(_ script: (inout CheckedCluster) throws -> Void) throws {
    try checkSafetyOnCopy(script)
  }
}

extension CheckedCluster where Server: CompactedLog {
  @available(swift, deprecated: 7, renamed: "logSize(_:)")
  package func size(_ id: ServerID) -> Int { logSize(id) }

  @available(swift, deprecated: 7, renamed: "isolateUntilCompacted(_:commands:)")
  package mutating func leaveBehind(_ id: ServerID, commands: Int = 5) throws {
    try isolateUntilCompacted(id, commands: commands)
  }
}

extension CheckedCluster where Server: Reconfigurable {
  @available(swift, deprecated: 7, renamed: "awaitReadyLeader(within:)")
  @discardableResult
  package mutating func awaitReadiness(within limit: Duration = .seconds(5)) throws -> ServerID {
    try awaitReadyLeader(within: limit)
  }

  @available(swift, deprecated: 7, renamed: "commitChange(_:expectingVoters:within:)")
  package mutating func make(_ change: MembershipChange, of target: ServerSet, within limit: Duration = .seconds(10))
    throws
  {
    try commitChange(change, expectingVoters: target, within: limit)
  }

  @available(swift, deprecated: 7, renamed: "beginChange(_:at:)")
  package mutating func begin(_ change: MembershipChange, at leader: ServerID) throws {
    try beginChange(change, at: leader)
  }

  @available(swift, deprecated: 7, renamed: "expectWorkingCluster(voters:within:)")
  package mutating func expectCluster(_ voters: ServerSet, within limit: Duration = .seconds(5)) throws {
    try expectWorkingCluster(voters: voters, within: limit)
  }

  @available(swift, deprecated: 7, renamed: "reachedCatchUp(at:)")
  package func catchesUp(at leader: ServerID) throws -> Bool { try reachedCatchUp(at: leader) }

  @available(swift, deprecated: 7, renamed: "expect(_:hasConfiguration:_:else:advice:)")
  package func expect(
    _ id: ServerID, inForce expected: Configuration, _ context: String,
    else check: Check = .progress(.latestConfiguration), advice: String? = nil
  ) throws {
    try expect(id, hasConfiguration: expected, context, else: check, advice: advice)
  }
}
