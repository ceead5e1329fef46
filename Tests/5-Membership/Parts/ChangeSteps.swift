import Checkers
import LabSuite
import LogReplication
import Membership
import Testing
import Vocabulary

/// Tests of a part: the next step of a change, by the log alone (§6, Figure 11).
@Suite("The next step of a change")
struct ChangeSteps {
  private let old = Configuration(voters: [1, 2, 3], learners: [7])
  private let both = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [7])
  private let new = Configuration(voters: [3, 4], learners: [7])

  /// The next step of a leader of term 2. The configuration is at index 2, in term 1; a no-op of term 2 is at index 3.
  private func step(
    _ leader: ServerID, _ configuration: Configuration, committed: Index, noopIn term: Term = 2
  ) -> ChangeStep? {
    let log = Log(
      [Entry(term: 1, .noop), Entry(term: 1, .configuration(configuration)), Entry(term: term, .noop)],
      commitIndex: committed)
    return ConfigurationHistory(old, log).nextStep(of: leader, in: 2, log)
  }

  private func expect(_ found: ChangeStep?, _ expected: ChangeStep?, _ property: Property, _ story: String) throws {
    try require(found == expected, property, "\(story). Expected: \(text(expected)). The next step is: \(text(found)).")
  }

  private func text(_ step: ChangeStep?) -> String {
    switch step {
    case .append(let configuration): "append \(configuration)"
    case .announce(let outcome): "announce \(outcome)"
    case .stepDown: "step down"
    case nil: "none"
    }
  }

  @Test("When C_old,new is committed, any leader appends C_new", .graded("§6, Figure 11"))
  func joint() {
    lab.inspect {
      for leader in noted([1, 2, 3, 4] as [ServerID]) {
        try expect(
          step(leader, both, committed: 3), .append(new), .changesComplete,
          "\(leader) leads term 2 and has committed \(both) and an entry of its own term")
      }
    }
  }

  @Test("When C_new is committed, a leader outside it steps down", .graded("§6, Figure 11"))
  func outside() {
    lab.inspect {
      for leader in noted([1, 2, 3, 4] as [ServerID]) {
        try expect(
          step(leader, new, committed: 3), new.voters.contains(leader) ? nil : .stepDown, .removedLeader,
          "\(leader) leads term 2 and has committed \(new) and an entry of its own term")
      }
    }
  }

  @Test("No step is due before the configuration in force is committed", .graded("§6"))
  func uncommitted() {
    lab.inspect {
      for configuration in noted([both, new]) {
        let log = Log(
          [Entry(term: 2, .noop), Entry(term: 2, .configuration(configuration))], commitIndex: 1)
        try expect(
          ConfigurationHistory(old, log).nextStep(of: 1, in: 2, log), nil, .oneChange,
          "S1 leads term 2, has committed an entry of its own term, and \(configuration) after it is not committed")
      }
    }
  }

  @Test(
    "No step is due before an entry of the leader's own term is committed", .graded("Thesis §4.1, erratum of 2015"))
  func ownTerm() {
    lab.inspect {
      for configuration in noted([both, new]) {
        try expect(
          step(1, configuration, committed: 2), nil, .oneChange,
          "S1 leads term 2 and has committed \(configuration), which is of term 1, and no entry of its own term")
        try expect(
          step(1, configuration, committed: 3, noopIn: 1), nil, .oneChange,
          "S1 leads term 2 and has committed entries of term 1 only, with \(configuration) among them")
      }
    }
  }
}
