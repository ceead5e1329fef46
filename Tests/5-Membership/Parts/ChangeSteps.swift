import Checkers
import LabSuite
import LogReplication
import Membership
import Testing
import Vocabulary

/// Component tests for `ConfigurationHistory.nextStep` (§6, Figure 11).
@Suite("Steps of a change")
struct ChangeSteps {
  // C_old, C_old,new and C_new of a change from {S1, S2, S3} to {S3, S4}. S7 is a learner throughout.
  private let old = Configuration(voters: [1, 2, 3], learners: [7])
  private let oldAndNew = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [7])
  private let new = Configuration(voters: [3, 4], learners: [7])

  /// Returns the next step for the leader of term 2. Its log has `configuration` at index 2, from term 1, and a no-op
  /// at index 3, from `term`.
  private func nextStep(
    of leader: ServerID, in configuration: Configuration, committed: Index, noopIn term: Term = 2
  ) -> ChangeStep? {
    let log = Log(
      [Entry(term: 1, .noop), Entry(term: 1, .configuration(configuration)), Entry(term: term, .noop)],
      commitIndex: committed)
    // `checkedHistory` builds the log's `ConfigurationHistory`, with `old` as the initial configuration.
    return checkedHistory(old, log).nextStep(of: leader, in: 2, log)
  }

  private func expect(_ found: ChangeStep?, _ expected: ChangeStep?, _ check: Check, _ context: String) throws {
    try require(
      found == expected, check,
      "\(context). Expected the next step to be \"\(describe(expected))\", but got \"\(describe(found))\".")
  }

  private func describe(_ step: ChangeStep?) -> String {
    switch step {
    case .append(let configuration): "append \(configuration)"
    case .announce(let outcome): "announce \(outcome)"
    case .stepDown: "step down"
    case nil: "none"
    }
  }

  @Test("Any leader appends C_new once C_old,new is committed", .graded("§6, Figure 11"))
  func joint() {
    lab.inspect {
      for leader in tracked([1, 2, 3, 4] as [ServerID]) {
        try expect(
          nextStep(of: leader, in: oldAndNew, committed: 3), .append(new), .progress(.changesComplete),
          "\(leader) is the leader of term 2 and has committed \(oldAndNew) and an entry from its own term")
      }
    }
  }

  @Test("A leader that is not in C_new steps down once C_new is committed", .graded("§6, Figure 11"))
  func outside() {
    lab.inspect {
      for leader in tracked([1, 2, 3, 4] as [ServerID]) {
        try expect(
          nextStep(of: leader, in: new, committed: 3), new.voters.contains(leader) ? nil : .stepDown,
          .convention(.removedLeader),
          "\(leader) is the leader of term 2 and has committed \(new) and an entry from its own term")
      }
    }
  }

  @Test("A change does not advance until the current configuration is committed", .graded("§6"))
  func uncommitted() {
    lab.inspect {
      for configuration in tracked([oldAndNew, new]) {
        let log = Log(
          [Entry(term: 2, .noop), Entry(term: 2, .configuration(configuration))], commitIndex: 1)
        let found = checkedHistory(old, log).nextStep(of: 1, in: 2, log)
        let leavesJointTooEarly = configuration == oldAndNew && found == .append(new)
        try expect(
          found, nil, leavesJointTooEarly ? .safety(.oneChange) : .convention(.oneChange),
          """
          S1 is the leader of term 2. It has committed an entry from that term, but not the configuration \
          \(configuration)
          """)
      }
    }
  }

  @Test(
    "A change does not advance until an entry from the leader's term is committed",
    .graded("Thesis §4.1, erratum of 2015"))
  func ownTerm() {
    lab.inspect {
      for configuration in tracked([oldAndNew, new]) {
        try expect(
          nextStep(of: 1, in: configuration, committed: 2), nil, .convention(.oneChange),
          "S1 is the leader of term 2. It has committed \(configuration), from term 1, but no entry from its own term")
        try expect(
          nextStep(of: 1, in: configuration, committed: 3, noopIn: 1), nil, .convention(.oneChange),
          "S1 is the leader of term 2. All its entries, including \(configuration), are committed but are from term 1")
      }
    }
  }
}
