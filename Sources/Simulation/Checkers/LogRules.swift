import Simulator
import Vocabulary

/// Checks the log invariants after every step.
///
/// The checker keeps a copy of each server's log as of its last step, so that it can tell what a step changed. A server
/// that is down is assumed to keep its log, or at least the entries that it acknowledged.
///
/// 1. If two logs contain an entry at the same position, they are identical through that entry (Log Matching).
/// 2. A leader never removes entries, and appends only entries with its own term (Leader Append-Only).
/// 3. A follower changes its log only at its leader's request, and as Figure 2 specifies (`checkReceiver`).
/// 4. A leader has every entry that was committed in an earlier term (Leader Completeness).
/// 5. All servers commit and apply the same entry at each index (State Machine Safety). A server applies every entry
///    that it knows to be committed, in order, and once per start.
/// 6. The commit index never decreases while a server is running.
/// 7. A leader advances its commit index only to an entry from its own term that a majority stores (`checkLeader`).
/// 8. A leader's progress for each follower is accurate (`checkLeader`), and its requests match its own log
///    (`checkSent`). matchIndex never decreases, except that it resets to zero if the follower reports a conflict at or
///    below it.
/// 9. Acknowledged entries survive a crash (`checkRecovery`).
/// 10. A snapshot replaces only committed entries (`checkBase`, `checkInstallation`).
/// 11. A server uses the latest configuration in its log (`checkConfiguration`).
/// 12. A leader appends configurations in the order that §6 specifies, one change at a time (`checkSuccession`).
/// 13. A server starts an election only if it is a voter in a configuration that may still be in effect. A leader steps
///     down voluntarily if and only if a configuration that excludes it is committed (`checkCampaign`).
/// 14. A reply echoes the number of its request, and a leader's requests to a server have increasing numbers
///     (`checkRequestNumbers`).
///
/// A compacted log is checked as if it were complete, with the committed entries filling in the part before its base.
package struct LogRules: Sendable {
  var conventions = Conventions.all

  /// The log of each server, indexed by server number minus one.
  package var logs: [[Entry]]
  /// The term of each server as of its last step.
  private(set) var terms: [Term]
  /// Every entry committed so far, starting at index 1.
  package private(set) var committed: [Entry] = []
  /// A reference state machine that applies every committed entry, and its digest after each one.
  private var reference = DigestMachine(of: 1)
  private(set) var digests: [UInt64] = [0]
  /// The snapshots that state machines have taken, keyed by last index.
  var snapshots: [Index: [[UInt8]]] = [:]
  /// The snapshot that each server is receiving.
  var incoming: [IncomingSnapshot]
  /// The latest term in which each server received an InstallSnapshot reply.
  var transferTerms: [Term]
  /// The term in which each element of `committed` was committed.
  private var commitTerms: [Term] = []
  /// The number of entries from earlier terms in the log of each term's leader.
  private(set) var inheritedCounts: [Term: Int] = [:]
  let configuration: Configuration
  private let compactsLog: Bool
  /// The servers that lost their disks and start without a configuration.
  var wipedServers: ServerSet = []
  /// The request numbers for each pair of leader and follower.
  var numbers: [RequestNumberState]
  /// The committed configuration entries and their indexes.
  package private(set) var configurations: [(index: Index, configuration: Configuration)] = []
  /// The number of configurations in each prefix of `committed`, indexed by the prefix's length.
  private(set) var configurationCounts = [0]
  /// Every entry that has appeared in any log, keyed by position, with the position of its predecessor.
  private var known: [LogPosition: (entry: Entry, previous: LogPosition)] = [:]
  /// The last index that each server has applied since it started.
  private(set) var applied: [Index]
  /// The highest commit index that has been checked for each server since it started.
  private var checked: [Index]
  /// The highest index that each server has acknowledged.
  var acknowledged: [Index]
  /// The servers whose durable logs are unknown, because they are mid-step, crashed mid-step, or have not started yet.
  var unknown: ServerSet
  /// See `CheckedCluster.tolerateOldTermCommits()`.
  var toleratesOldTermCommits = false

  /// Creates the checker for `count` servers. `compactsLog` is true if the servers support log compaction.
  init(_ configuration: Configuration, servers count: Int, compactsLog: Bool = false) {
    self.configuration = configuration
    self.compactsLog = compactsLog
    logs = Array(repeating: [], count: count)
    terms = Array(repeating: .zero, count: count)
    applied = Array(repeating: .zero, count: count)
    acknowledged = applied
    checked = applied
    unknown = ServerSet(first: count)
    incoming = Array(repeating: IncomingSnapshot(), count: count)
    transferTerms = terms
    numbers = Array(repeating: RequestNumberState(), count: count * ServerID.allowedNumbers.upperBound)
  }

  /// Checks a step. `isWaiting` is true if the server is still waiting for its disk. `state` is the server's persistent
  /// state, required if the step may have changed its log.
  mutating func check(_ step: Step, isWaiting: Bool = false, state: PersistentState?) throws(Violation) {
    if case .snapshot(let index, let data) = step.event { snapshots[index, default: []].append(data) }
    recordTransfer(in: step)
    guard let after = step.after else { return recordInterrupted(step) }
    let serverIndex = step.server.number - 1
    if step.event == .boot {
      applied[serverIndex] = .zero
      checked[serverIndex] = .zero
      incoming[serverIndex] = IncomingSnapshot()
    }
    terms[serverIndex] = after.term
    if let state {
      try checkBase(of: state, in: step)
      let change = change(to: state, in: step)
      try checkChange(change, in: step)
      try adopt(change, of: serverIndex, base: state.base)
      try checkConfiguration(of: step, change)
    }
    unknown.remove(step.server)
    if step.isChange {
      try checkCommitIndex(step)
      try checkNewLeader(step)
      try checkLeader(step)
      try checkCampaign(step)
    }
    // While a server waits for its disk, its commit index may depend on entries that are not durable yet.
    if !isWaiting { try checkCommitted(step) }
    try checkSent(step)
    try checkRequestNumbers(of: step)
    try checkApplied(step)
    recordAcknowledgments(in: step)
    if isWaiting { unknown.insert(step.server) } else { try checkAllApplied(step) }
  }

  /// Returns whether a step may have changed the server's log.
  static func mayChangeLog(_ step: Step) -> Bool {
    if case .message(.appendEntries, _) = step.event { return true }
    if case .message(.installSnapshot, _) = step.event { return true }
    if case .snapshot = step.event { return true }
    return step.before?.last != step.after?.last || step.before?.base != step.after?.base || step.event == .boot
  }

  /// Computes the difference between the server's previous log and the log in `state`.
  private func change(to state: PersistentState, in step: Step) -> LogChange {
    let before = logs[step.server.number - 1]
    let base = state.base.index.intValue
    guard before.holds(state.base) else {
      return LogChange(from: before, to: committed[..<base] + state.entries, comparing: 0)
    }
    return LogChange(from: before, to: state.entries, behind: base, comparing: comparisonStart(of: step))
  }

  /// Returns the array index at which the comparison starts. Earlier entries were compared when they were stored.
  private func comparisonStart(of step: Step) -> Int {
    switch step.event {
    case .boot: 0
    case .message(.appendEntries(let request), _): request.previous.index.intValue
    default: max(0, logs[step.server.number - 1].count - 1)
    }
  }

  // MARK: Changes

  /// Rules 2 and 3.
  private mutating func checkChange(_ change: LogChange, in step: Step) throws(Violation) {
    if case .message(.appendEntries(let request), _) = step.event, step.after?.isLeader != true {
      return try checkReceiver(of: request, change, in: step)
    }
    if compactsLog, case .message(.installSnapshot(let chunk), _) = step.event, step.after?.isLeader != true {
      return try checkInstallation(of: chunk, change, in: step)
    }
    if step.event == .boot { return try checkRecovery(change, in: step) }
    let id = step.server
    try require(
      change.removed.isEmpty, .safety(step.after?.isLeader == true ? .leaderAppendOnly : .logMatching),
      """
      \(id) is \(step.after?.role.description ?? "down"). Expected this event to remove no entries from its log, but \
      it removed the entries starting at index \(change.kept + 1).
      """)
    if case .reset = step.event { return }
    try require(
      change.added.isEmpty || step.after?.isLeader == true || step.before?.isLeader == true, .safety(.logMatching),
      """
      \(id) is not the leader and received no AppendEntries. Expected its log to stay unchanged, but it appended \
      \(count(change.added.count)).
      """)
    let term = step.after?.isLeader == true ? step.after?.term : step.before?.term
    if let other = change.added.first(where: { $0.term != term }) {
      throw Violation(
        .safety(.leaderAppendOnly),
        "\(id) is the leader of term \(term ?? .zero), but appended an entry with term \(other.term).")
    }
  }

  /// Rule 1. Compares each entry with the first entry ever seen at its position.
  ///
  /// A follower may keep conflicting entries after a snapshot, so their predecessor can be the log's base. They never
  /// pass a consistency check, and the checks on votes and commits judge any use of them.
  private mutating func adopt(_ change: LogChange, of serverIndex: Int, base: LogPosition) throws(Violation) {
    guard !change.isEmpty else { return }
    logs[serverIndex].removeLast(change.removed.count)
    acknowledged[serverIndex] = min(acknowledged[serverIndex], Index(UInt64(change.kept)))
    for entry in change.added {
      let previous = logs[serverIndex].lastPosition
      logs[serverIndex].append(entry)
      let position = logs[serverIndex].lastPosition
      guard let first = known[position] else {
        known[position] = (entry, previous)
        continue
      }
      try require(
        first.entry == entry && (first.previous == previous || previous == base), .safety(.logMatching),
        """
        Expected S\(serverIndex + 1)'s entry at \(position) to be \(first.entry.content), preceded by \
        \(first.previous), as in another log, but it is \(entry.content), preceded by \(previous).
        """)
    }
  }

  // MARK: Committed entries

  /// The highest index that a server knew to be committed before a step. Its commit index may harmlessly be lower.
  func knownCommitIndex(before step: Step) -> Index {
    guard let before = step.before else { return step.after?.base.index ?? .zero }
    return max(before.commitIndex, before.base.index, checked[step.server.number - 1])
  }

  /// Rule 4.
  private mutating func checkNewLeader(_ step: Step) throws(Violation) {
    guard let after = step.after, after.isLeader, step.before?.isLeader != true || step.before?.term != after.term
    else { return }
    let log = logs[step.server.number - 1]
    inheritedCounts[after.term] = log.count - log.reversed().prefix { $0.term == after.term }.count
    // A server may win an election late, after its term is over. It need not have entries committed in later terms.
    guard let offset = commitTerms.lastIndex(where: { $0 < after.term }) else { return }
    let last = LogPosition(term: committed[offset].term, index: Index(UInt64(offset + 1)))
    try require(
      log.holds(last), .safety(.leaderCompleteness), after: .commit(last.index),
      "\(step.server) became the leader of term \(after.term), but its log lacks the committed entry \(last).")
  }

  /// Rule 6.
  private func checkCommitIndex(_ step: Step) throws(Violation) {
    guard let after = step.after else { return }
    let id = step.server
    let before = step.before?.commitIndex ?? .zero
    let last = logs[id.number - 1].lastPosition
    try require(
      last == after.last || last.index != after.last.index || last != after.base || last == .origin,
      .safety(.logMatching),
      """
      \(id)'s log has no entries after its snapshot through \(last). Expected its last position to have term \
      \(last.term), but its status reports term \(after.last.term).
      """, advice: Self.baseTermAdvice)
    try require(
      last == after.last, .safety(.logMatching), "\(id)'s log ends at \(last), but its status reports \(after.last).",
      advice: "Compare `status.last` with the log in `persistent`.")
    try conventions.require(
      after.commitIndex >= before, .convention(.commitIndex),
      "\(id)'s commit index decreased from \(before) to \(after.commitIndex).")
    try require(
      after.commitIndex <= after.last.index, .safety(.commitIndex),
      "\(id)'s commit index is \(after.commitIndex), but its log ends at \(after.last).")
  }

  /// Rule 5.
  private mutating func checkCommitted(_ step: Step) throws(Violation) {
    guard let after = step.after, after.commitIndex > checked[step.server.number - 1] else { return }
    let id = step.server
    let log = logs[id.number - 1]
    let new = checked[id.number - 1].next...after.commitIndex
    checked[id.number - 1] = after.commitIndex
    for index in new {
      let offset = Int(index.number) - 1
      guard offset < committed.count else {
        try checkFirstCommit(of: LogPosition(term: log[offset].term, index: index), in: step)
        recordCommitted(log[offset], in: after.term)
        continue
      }
      try require(
        committed[offset] == log[offset], .safety(.stateMachineSafety), after: .commit(index),
        """
        \(id) committed \(log[offset].content) from term \(log[offset].term) at index \(index), but \
        \(committed[offset].content) from term \(committed[offset].term) was already committed at that index.
        """)
    }
  }

  mutating func recordCommitted(_ entry: Entry, in term: Term) {
    committed.append(entry)
    commitTerms.append(term)
    if case .configuration(let configuration) = entry.content {
      configurations.append((Index(UInt64(committed.count)), configuration))
    }
    configurationCounts.append(configurations.count)
    reference.apply(entry, at: Index(UInt64(committed.count)))
    digests.append(reference.digest)
  }

  /// Rule 5.
  private mutating func checkApplied(_ step: Step) throws(Violation) {
    let serverIndex = step.server.number - 1
    for effect in step.effects {
      switch effect {
      case .apply(let entry, let index):
        try require(
          index == applied[serverIndex].next, .safety(.stateMachineSafety),
          """
          Expected \(step.server) to apply index \(applied[serverIndex].next) next, but it applied index \(index).
          """
        )
        let offset = Int(index.number) - 1
        try require(
          offset < committed.count && committed[offset] == entry, .safety(.stateMachineSafety),
          """
          \(step.server) applied \(entry.content) from term \(entry.term) at index \(index), but that entry is not \
          committed.
          """)
        applied[serverIndex] = index
      case .restore(let snapshot):
        try checkRestore(of: snapshot, after: applied[serverIndex], at: step.server)
        applied[serverIndex] = snapshot.last.index
      case .takeSnapshot(let index):
        try conventions.require(
          index == applied[serverIndex], .convention(.compaction),
          """
          Expected \(step.server) to request a snapshot through index \(applied[serverIndex]), the last entry it \
          applied, but it requested one through index \(index).
          """
        )
      case .send, .respond, .arm, .disarm, .write, .sync, .announce, .reportTransfer: break
      }
    }
  }

  /// Rule 5, for a step whose effects have all been performed.
  private func checkAllApplied(_ step: Step) throws(Violation) {
    guard let after = step.after else { return }
    let serverIndex = step.server.number - 1
    try conventions.require(
      applied[serverIndex] >= after.commitIndex, .convention(.replication),
      """
      Expected \(step.server) to have applied all entries through its commit index, \(after.commitIndex), but it has \
      applied only through index \(applied[serverIndex]).
      """)
  }
}

/// The change that a step made to a log: it kept the first `kept` entries, removed the rest, and appended `added`.
struct LogChange {
  let kept: Int
  let removed: ArraySlice<Entry>
  let added: ArraySlice<Entry>

  /// Computes the difference between two logs whose first `start` entries are known to match. `after` omits the first
  /// `base` entries, which also match.
  init(from before: [Entry], to after: [Entry], behind base: Int = 0, comparing start: Int) {
    var kept = max(base, min(start, before.count, base + after.count))
    while kept < before.count, kept - base < after.count, before[kept] == after[kept - base] { kept += 1 }
    self.kept = kept
    removed = before[kept...]
    added = after[(kept - base)...]
  }

  var isEmpty: Bool { removed.isEmpty && added.isEmpty }
}

extension [Entry] {
  /// The position of the last entry.
  var lastPosition: LogPosition {
    last.map { LogPosition(term: $0.term, index: Vocabulary.Index(UInt64(count))) } ?? .origin
  }

  /// Returns whether the log contains an entry at this position. Every log contains the origin.
  package func holds(_ position: LogPosition) -> Bool {
    guard position != .origin else { return true }
    let offset = position.index.intValue - 1
    return indices.contains(offset) && self[offset].term == position.term
  }
}
