import Checkers
import Simulator
import Vocabulary

/// Detects two leaders in one term, and a committed entry that is lost for good. The servers must not take snapshots.
///
/// `RaftRules` would stop a run at the flawed step, before it has done any harm.
struct EndToEndSafetyRules: RuleSet {
  private var leaders: [Term: ServerID] = [:]
  /// Every entry that has been applied, from index 1, and the server that applied it first.
  private var applied: [(entry: Entry, server: ServerID)] = []
  /// Each server's log when it was last running.
  private var logs: [[Entry]]

  init(servers count: Int) { logs = Array(repeating: [], count: count) }

  mutating func check<Server>(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {
    let id = step.server
    guard let state = simulation.persistentState(of: id) else { return }
    logs[id.number - 1] = state.entries
    if step.after?.isLeader == true, let other = leaders.updateValue(id, forKey: state.term) {
      try require(other == id, .safety(.electionSafety), "\(other) and \(id) were both elected in term \(state.term).")
    }
    for case .apply(let entry, let index) in step.effects {
      let offset = Int(index.number) - 1
      if offset == applied.count { applied.append((entry, id)) }
      try require(
        entry == applied[offset].entry, .safety(.stateMachineSafety),
        "\(describe(offset)), but \(id) has applied \(entry.content) from term \(entry.term) in its place.")
    }
    // The latest entry is more likely to be a client's command than a no-op.
    for offset in applied.indices.reversed() {
      try require(
        logs.contains { $0.dropFirst(offset).first == applied[offset].entry }, .safety(.leaderCompleteness),
        "\(describe(offset)), but no server has it any more.")
    }
  }

  private func describe(_ offset: Int) -> String {
    "\(applied[offset].server) committed and applied \(applied[offset].entry.content) at index \(offset + 1)"
  }
}
