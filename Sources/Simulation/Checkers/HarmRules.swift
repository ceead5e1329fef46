import Simulator
import Vocabulary

/// Detects harm in one Raft group: what its users could observe, whatever the servers' design.
///
/// 1. Two servers lead in one term.
/// 2. An entry that was applied is lost: no server has it any more, or a server skips it.
/// 3. Replicas apply different entries at one index, or their states diverge.
/// 4. A client is told the position of its command, and another command is applied there.
///
/// The other rules stop a run at a step that may make harm possible. These assume nothing about the steps before.
package struct HarmRules: RuleSet {
  /// Each server's log when it was last running, including compacted entries.
  private(set) var logs: [[Entry]]
  /// The servers whose logs may have more than `logs` shows, such as those that crashed during an event.
  private var unknown: ServerSet = []
  /// Every entry that has been applied, from index 1.
  private(set) var committed: [Entry] = []
  /// The server that applied each of those entries first.
  private var appliers: [ServerID] = []
  private var leaders: [Term: ServerID] = [:]
  private var accepted: [LogPosition: [UInt8]] = [:]
  /// A state machine for each server, which never lags, and the first digest at each index.
  private var machines: [DigestMachine]
  private var digests: [Index: (digest: UInt64, owner: ServerID)] = [:]
  private var states = ServiceStates()

  package init(servers count: Int) {
    logs = Array(repeating: [], count: count)
    machines = ServerSet(first: count).map { DigestMachine(of: $0) }
  }

  /// Records that a client has been told the position of its command.
  mutating func record(_ command: [UInt8], acceptedAt position: LogPosition) {
    accepted[position] = accepted[position] ?? command
  }

  package mutating func check<Server>(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {
    let id = step.server
    if step.event == .boot { machines[id.number - 1] = DigestMachine(of: id) }
    if let after = step.after, after.isLeader, let other = leaders.updateValue(id, forKey: after.term) {
      try require(
        other == id, .safety(.electionSafety), after: .election(after.term),
        "\(other) and \(id) were both elected in term \(after.term).")
    }
    let state = LogRules.mayChangeLog(step) ? simulation.persistentState(of: id) : nil
    if let state { record(state, of: id) } else if step.after == nil, step.event != .crash { unknown.insert(id) }
    for effect in step.effects {
      switch effect {
      case .apply(let entry, let index): try apply(entry, at: index, by: id)
      case .restore(let snapshot): try restore(snapshot, by: id, isDigest: !Server.holdsStateMachine)
      default: continue
      }
      if !Server.holdsStateMachine { try compareDigest(of: id) }
    }
    if Server.holdsStateMachine, step.changesState, !simulation.world.isWaiting(id),
      let state = simulation.server(id)?.stateMachineSnapshot
    {
      try states.compare(state, of: id, decoding: simulation.decodeState, conventions: .ignored)
    }
    if state != nil, unknown.isEmpty { try checkSurvival() }
  }

  private mutating func record(_ state: PersistentState, of id: ServerID) {
    let base = state.base.index.intValue
    let known = base <= committed.count ? committed : logs[id.number - 1]
    unknown.insert(id)
    guard base <= known.count else { return }
    logs[id.number - 1] = known[..<base] + state.entries
    unknown.remove(id)
  }

  private mutating func apply(_ entry: Entry, at index: Index, by id: ServerID) throws(Violation) {
    let offset = index.intValue - 1
    let log = logs[id.number - 1]
    for skipped in log.prefix(max(0, offset)).dropFirst(machines[id.number - 1].applied.intValue) {
      guard case .command = skipped.content else { continue }
      throw Violation(.safety(.stateMachineSafety), "\(id) applied index \(index), but skipped \(skipped.content).")
    }
    machines[id.number - 1].apply(entry, at: index)
    for new in offset == committed.count ? [entry] : log.prefix(offset + 1).dropFirst(committed.count) {
      committed.append(new)
      appliers.append(id)
    }
    guard committed.indices.contains(offset) else { return }
    try require(
      entry == committed[offset], .safety(.stateMachineSafety), after: .commit(index),
      "\(describe(offset)), but \(id) has applied \(entry.content) from term \(entry.term) in its place.")
    guard let command = accepted[LogPosition(term: entry.term, index: index)] else { return }
    try require(
      entry.content == .command(command), .safety(.proposals),
      """
      A client was told that \(Entry.Content.command(command)) is at \(entry.term).\(index), but \(id) has applied \
      \(entry.content) at that position. The client gets the result of another command.
      """)
  }

  private mutating func restore(_ snapshot: Snapshot, by id: ServerID, isDigest: Bool) throws(Violation) {
    guard isDigest else { return machines[id.number - 1].skip(to: snapshot.last.index) }
    try require(
      machines[id.number - 1].restore(snapshot.data), .safety(.stateMachineSafety),
      "\(id) replaced its state with a corrupt snapshot through \(snapshot.last), which no state machine has taken.")
  }

  private mutating func compareDigest(of id: ServerID) throws(Violation) {
    let machine = machines[id.number - 1]
    let first = digests[machine.applied] ?? (machine.digest, id)
    digests[machine.applied] = first
    try require(
      machine.digest == first.digest, .safety(.stateMachineSafety),
      """
      \(id)'s state machine has reached index \(machine.applied), but its state differs from the one that \
      \(first.owner) had at that index. An entry was lost or applied twice.
      """)
  }

  /// The latest entry is more likely to be a client's command than a no-op, and is lost whenever an earlier one is.
  private func checkSurvival() throws(Violation) {
    guard let entry = committed.last, case let offset = committed.count - 1 else { return }
    try require(
      logs.contains { offset < $0.count && $0[offset] == entry }, .safety(.leaderCompleteness),
      after: .commit(Index(UInt64(offset + 1))), "\(describe(offset)), but no server has it any more.")
  }

  private func describe(_ offset: Int) -> String {
    let entry = committed[offset]
    return "\(appliers[offset]) committed and applied \(entry.content) from term \(entry.term) at index \(offset + 1)"
  }
}
