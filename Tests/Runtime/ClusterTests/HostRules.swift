import Persistence
import Simulator
import Vocabulary

/// Raft's invariants as they can be seen from outside a host: in the messages that leave, the entries that are applied,
/// and the bytes on the disks.
///
/// The simulator's usual checks (`CheckedCluster`) compare each event with its effects, but group commit delays effects
/// so that several events share one sync. These rules hold whatever the order of the effects. They need syncs that take
/// time, so that a sync is always the last effect of a step.
struct HostRules {
  struct RuleViolation: Error, CustomStringConvertible {
    let rule: String
    let description: String
  }

  /// What each server would recover if the power failed now.
  private var durable: [ServerID: PersistentState] = [:]
  private var leaders: [Term: ServerID] = [:]
  private var sentEntries: [LogPosition: Entry] = [:]
  /// The applied entries, each with the term of the first server that applied it.
  private var applied: [Index: (entry: Entry, by: Term)] = [:]
  /// The latest committed configuration, and those that servers have used since.
  private var configurations: Set<Configuration> = []

  /// Reads a server's disk, on which nothing may be unsynced.
  mutating func readDisk(of id: ServerID, in world: World) throws {
    durable[id] = try Recovery(of: world.disk(of: id).files()[Journal.file]).state
  }

  /// Checks one step: an event at one server, its effects, and the server's status `before` and `after` it.
  mutating func check(_ step: Step, in world: World) throws {
    let id = step.server
    let stepConfigurations = [step.before?.configuration, step.after?.configuration]
    for case let configuration? in stepConfigurations where configuration != .none {
      configurations.insert(configuration)
    }
    for effect in step.effects {
      switch effect {
      case .send(let message, _): try check(message, of: id)
      case .apply(let entry, let index): try check(entry, appliedAt: index, by: id, step)
      default: break
      }
    }
    if step.effects.last == .sync { try readDisk(of: id, in: world) }
  }

  private func require(_ condition: Bool, _ rule: String, _ details: @autoclosure () -> String) throws {
    if !condition { throw RuleViolation(rule: rule, description: "\(rule): \(details())") }
  }

  /// Checks that everything that a message depends on is already durable at its sender.
  private mutating func check(_ message: Message, of id: ServerID) throws {
    let disk = durable[id] ?? PersistentState()
    var isDurable = disk.term >= message.term
    // A later event that shares the sync may have raised the term, and replaced the vote or the entries.
    let isCurrent = disk.term == message.term
    switch message {
    case .requestVote, .requestVoteInTransfer: isDurable = isDurable && (!isCurrent || disk.vote == id)
    case .requestVoteReply(let reply): isDurable = isDurable && (!isCurrent || !reply.granted || disk.vote != nil)
    case .appendEntriesReply(let reply):
      if case .matched(let index) = reply.outcome, isCurrent { isDurable = disk.lastIndex >= index }
    case .appendEntries(let request):
      isDurable = isDurable && disk.lastIndex >= request.commitIndex
      try check(request, of: id, disk)
    default: break
    }
    try require(
      isDurable, "Durability",
      "\(id) sent \(message) in term \(message.term) before syncing; its durable log ends at \(disk.lastIndex)")
  }

  /// Checks Election Safety, Leader Completeness and Log Matching.
  private mutating func check(_ request: AppendEntries, of id: ServerID, _ disk: PersistentState) throws {
    let knownLeader = leaders.updateValue(id, forKey: request.term)
    try require(knownLeader ?? id == id, "Election Safety", "term \(request.term) has two leaders")
    if knownLeader == nil, disk.term == request.term {
      let missingEntry = applied.first { $0.value.by < request.term && !disk.contains($0.value.entry, at: $0.key) }
      try require(
        missingEntry == nil, "Leader Completeness",
        "\(id) is the leader in term \(request.term) but lacks a committed entry")
    }
    for (offset, entry) in request.entries.enumerated() {
      let position = LogPosition(term: entry.term, index: request.previous.index.advanced(by: offset + 1))
      try require(
        sentEntries.updateValue(entry, forKey: position) ?? entry == entry, "Log Matching",
        "two different entries were sent for position \(position)")
    }
  }

  /// Checks State Machine Safety, and that an applied entry is durable on a quorum.
  private mutating func check(_ entry: Entry, appliedAt index: Index, by id: ServerID, _ step: Step) throws {
    if let first = applied[index] {
      return try require(
        first.entry == entry, "State Machine Safety",
        "\(id) applied an entry at index \(index) that differs from the one applied earlier")
    }
    applied[index] = (entry, by: step.after?.term ?? step.before?.term ?? entry.term)
    let holders = ServerSet(durable.filter { $0.value.contains(entry, at: index) }.keys)
    try require(
      configurations.contains { $0.hasQuorum(holders) }, "Commitment",
      "\(id) applied the entry at index \(index), which is durable only on \(holders)")
    if case .configuration(let configuration) = entry.content {
      configurations = Set([configuration, step.after?.configuration].compactMap(\.self))
    }
  }
}

extension PersistentState {
  fileprivate var lastIndex: Index { base.index.advanced(by: entries.count) }

  /// Whether the log has the entry, or has compacted its index.
  fileprivate func contains(_ entry: Entry, at index: Index) -> Bool {
    if index <= base.index { return true }
    return index <= lastIndex && entries[base.index.distance(to: index) - 1].term == entry.term
  }
}
