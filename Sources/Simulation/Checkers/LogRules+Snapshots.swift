import Simulator
import Vocabulary

/// Checks how snapshots replace entries, and how they are sent and installed (§7, Figures 12 and 13).
extension LogRules {
  /// Tracks the contiguous prefix of a snapshot that a server has received.
  struct IncomingSnapshot: Sendable {
    /// Identifies the chunks that belong together.
    struct Transfer: Equatable {
      let term: Term
      let snapshot: SnapshotMetadata
    }

    var transfer: Transfer?
    var count = 0
    var isComplete = false

    /// Records a chunk. The prefix always belongs to the latest chunk's transfer, and has no gaps.
    mutating func receive(_ chunk: InstallSnapshot) {
      let latest = Transfer(term: chunk.term, snapshot: chunk.snapshot)
      let known = latest == transfer ? self : Self(transfer: latest)
      let extended = Self(transfer: latest, count: known.count + chunk.data.count, isComplete: chunk.isLast)
      self = chunk.offset == known.count ? extended : known
    }
  }

  // MARK: The base of the log

  /// Rule 10: a log begins right after its snapshot's last entry, and that entry is committed.
  func checkBase(of state: PersistentState, in step: Step) throws(Violation) {
    guard let after = step.after else { return }
    let id = step.server
    let base = state.base
    try require(
      state.snapshot != nil || after.base == .origin, .safety(.compaction),
      """
      \(id)'s log begins after \(after.base). Expected `persistent` to include a snapshot through that position, but \
      it has no snapshot.
      """)
    try conventions.require(
      after.base == base, .convention(.compaction),
      "\(id) has a snapshot through \(base). Expected its `base` to be that position, but it is \(after.base).")
    if case .snapshot(let index, _) = step.event { try checkCompaction(through: index, in: step) }
    guard base != step.before?.base ?? .origin, let snapshot = state.snapshot else { return }
    try require(
      base.index >= step.before?.base.index ?? .zero, .safety(.compaction),
      "The base of \(id)'s log moved backward, from \(step.before?.base ?? .origin) to \(base).")
    try require(
      committed.holds(base), .safety(.compaction),
      "\(id)'s log begins after \(base), but that is not the position of a committed entry.\(termMismatch(at: base))",
      advice: termMismatch(at: base).isEmpty ? nil : Self.baseTermAdvice)
    try checkContent(of: snapshot, at: id)
  }

  /// The advice for a server that has the wrong term for the last entry of its snapshot.
  static var baseTermAdvice: String {
    """
    A snapshot keeps the term of its last entry (`lastIncludedTerm`). The log's base has that term, and so does its \
    last position while no entry follows the base.
    """
  }

  /// Returns a sentence to append if the committed entry at this index has another term, or else an empty string.
  private func termMismatch(at position: LogPosition) -> String {
    let offset = position.index.intValue - 1
    guard committed.indices.contains(offset), committed[offset].term != position.term else { return "" }
    return " Expected term \(committed[offset].term) at index \(position.index), but got term \(position.term)."
  }

  private func checkContent(of snapshot: Snapshot, at id: ServerID) throws(Violation) {
    let last = snapshot.last
    try require(
      snapshots[last.index]?.contains { $0[...].hasSameBytes(as: snapshot.data[...]) } == true, .safety(.installation),
      """
      \(id) has a snapshot through \(last) (\(snapshot.data.count) bytes), but no state machine has taken a snapshot \
      with these contents.
      """)
    let configuration = configuration(at: last.index)
    try require(
      snapshot.metadata.configuration == configuration, .safety(.compaction),
      """
      Expected \(id)'s snapshot through \(last) to contain \(configuration), the configuration as of that entry, but \
      it contains \(snapshot.metadata.configuration).
      """)
  }

  /// Returns the latest committed configuration at or before `index`.
  func configuration(at index: Index) -> Configuration {
    let count = configurationCounts[min(index.intValue, committed.count)]
    return count == 0 ? configuration : configurations[count - 1].configuration
  }

  private func checkCompaction(through index: Index, in step: Step) throws(Violation) {
    guard let before = step.before, let after = step.after else { return }
    let isNew = index > before.base.index && index <= before.commitIndex
    if after.base == before.base, mayPostponeCompaction(step.server, in: after) { return }
    try conventions.require(
      after.base.index == (isNew ? index : before.base.index), .convention(.compaction),
      """
      \(step.server)'s log began after \(before.base), its commit index was \(before.commitIndex), and its state \
      machine returned a snapshot through index \(index). Expected the log to begin after index \
      \(isNew ? index : before.base.index), but it begins after \(after.base).
      """)
  }

  /// Records that a leader sent a snapshot chunk, or received a reply to one.
  mutating func recordTransfer(in step: Step) {
    let serverIndex = step.server.number - 1
    for case .send(.installSnapshot(let chunk), _) in step.effects {
      transferTerms[serverIndex] = max(transferTerms[serverIndex], chunk.term)
    }
    guard case .message(.installSnapshotReply(let reply), _) = step.event else { return }
    // A reply from an earlier term may arrive late.
    transferTerms[serverIndex] = max(transferTerms[serverIndex], reply.term)
  }

  /// A leader may postpone compaction once a transfer has started in its term, because the follower will need the
  /// entries after the snapshot. Individual tests check how long it postpones.
  private func mayPostponeCompaction(_ id: ServerID, in after: ServerView) -> Bool {
    after.isLeader && transferTerms[id.number - 1] == after.term
  }

  // MARK: State machines

  /// Rule 5: a state machine restores only snapshots of committed entries, and never moves backward.
  func checkRestore(of snapshot: Snapshot, after applied: Index, at id: ServerID) throws(Violation) {
    try require(
      snapshot.last.index >= applied, .safety(.stateMachineSafety),
      """
      \(id)'s state machine had applied index \(applied), but then restored an older snapshot, through \
      \(snapshot.last).
      """
    )
    try require(
      committed.holds(snapshot.last), .safety(.stateMachineSafety),
      "\(id)'s state machine restored a snapshot through \(snapshot.last), but that entry is not committed.")
  }

  /// Rule 5: a state machine's state is the result of applying the committed entries.
  func check(_ machine: DigestMachine, restoreError: String?, of id: ServerID) throws(Violation) {
    if let restoreError {
      throw Violation(.safety(.installation), "\(id)'s state machine cannot restore a snapshot: \(restoreError).")
    }
    guard machine.applied.intValue < digests.count else { return }
    try require(
      digests[machine.applied.intValue] == machine.digest, .safety(.stateMachineSafety),
      """
      \(id)'s state machine has applied index \(machine.applied), but its state differs from the result of applying \
      the committed entries.
      """)
  }

  // MARK: InstallSnapshot

  /// Checks the follower's log, its reply, and its commit index.
  mutating func checkInstallation(of chunk: InstallSnapshot, _ change: LogChange, in step: Step) throws(Violation) {
    guard let before = step.before, let after = step.after else { return }
    let id = step.server
    let last = chunk.snapshot.last
    let serverIndex = step.server.number - 1
    let isCurrent = chunk.term == after.term
    let isNeeded = isCurrent && last.index > before.commitIndex && !logs[serverIndex].holds(last)
    if isNeeded { incoming[serverIndex].receive(chunk) }
    let isComplete = isNeeded && incoming[serverIndex].isComplete
    let isHeld = isCurrent && !isNeeded
    // `checkBase` has verified the contents of a new snapshot, whoever sent it and however the follower assembled it.
    let isInstalled = after.base == last && !logs[serverIndex].holds(last)
    if isInstalled { try checkDiscarded(by: id, change, installing: last) }
    try require(
      change.isEmpty || after.base.index != last.index || after.base.term == last.term,
      .safety(isHeld ? .durability : .installation),
      """
      \(id) installed a snapshot through \(last). Expected its `base` to have term \(last.term), but it has term \
      \(after.base.term).
      """, advice: Self.baseTermAdvice)
    try require(
      isInstalled || change.isEmpty, .safety(isHeld ? .durability : .installation),
      """
      \(id) received a chunk of a snapshot that \(reasonToKeepLog(of: chunk, isCurrent, isNeeded)). Expected its log \
      to stay unchanged, but it changed starting at index \(change.kept + 1).
      """)
    let expected = isHeld || isInstalled ? max(before.commitIndex, last.index) : before.commitIndex
    var premise: String {
      if isHeld || isInstalled { return "has all of the state in" }
      return isCurrent ? "does not have all of the state in" : "is in a higher term than the sender of"
    }
    try conventions.require(
      after.commitIndex == expected, .convention(.installation),
      """
      \(id) \(premise) the snapshot through \(last), and its commit index was \(before.commitIndex). Expected its \
      commit index to be \(expected), but it is \(after.commitIndex).
      """)
    try checkReply(to: chunk, isDone: isHeld || isInstalled, in: step)
    try conventions.require(
      isCurrent || after.base == before.base, .convention(.installation),
      "\(id) is in term \(after.term), but installed a snapshot from the leader of term \(chunk.term).")
    try conventions.require(
      isInstalled == isComplete, .convention(.installation),
      """
      \(id) has received \(isComplete ? "all" : "only \(incoming[serverIndex].count) bytes") of the snapshot through \
      \(last) in order from its leader. Expected it \(isComplete ? "to" : "not to") install the snapshot, but its log \
      begins after \(after.base).
      """)
    if isComplete || isInstalled { incoming[serverIndex] = IncomingSnapshot() }
  }

  /// Step 7 in Figure 13.
  private func checkDiscarded(by id: ServerID, _ change: LogChange, installing last: LogPosition) throws(Violation) {
    let remaining = change.added.dropFirst(max(0, last.index.intValue - change.kept))
    try conventions.require(
      remaining.isEmpty, .convention(.logMatching),
      """
      \(id) installed a snapshot through \(last), an entry that its log did not contain. Expected it to discard its \
      log (Figure 13), but it has \(count(remaining.count)) after the snapshot. In other logs, those entries follow a \
      different prefix.
      """, advice: "Keep the entries after a snapshot only if the log has its last index with the same term.")
  }

  private func reasonToKeepLog(of chunk: InstallSnapshot, _ isCurrent: Bool, _ isNeeded: Bool) -> String {
    guard isCurrent else { return "was sent in an older term" }
    return isNeeded ? "it has not installed" : "ends at \(chunk.snapshot.last), an entry that it already has"
  }

  /// A snapshot has only committed entries, so `checkLeader` judges whether a wrong reply does harm.
  private func checkReply(to chunk: InstallSnapshot, isDone: Bool, in step: Step) throws(Violation) {
    let id = step.server
    let last = chunk.snapshot.last
    let count = incoming[id.number - 1].count
    for case .send(.installSnapshotReply(let reply), _) in step.effects {
      switch reply.outcome {
      case .refused:
        try conventions.require(
          chunk.term < reply.term, .convention(.installation),
          "Expected \(id) to accept a request from the leader of its own term, \(reply.term), but it refused.")
      case .installed(let index):
        try conventions.require(
          isDone && index == last.index, .convention(.installation),
          missingRefusal(of: chunk.term, in: step, "replied `installed(through: \(index))`") ?? """
            \(id) received a chunk of the snapshot through \(last)\(isDone ? "" : ", which is still incomplete"). \
            Expected it to reply \
            \(isDone ? "`installed(through: \(last.index))`" : "with the number of bytes received"), but it replied \
            `installed(through: \(index))`.
            """)
      case .received(let position, let bytes):
        try conventions.require(
          !isDone, .convention(.installation),
          """
          \(id) has all of the state in the snapshot through \(last). Expected it to reply `installed(through: \
          \(last.index))`, but it replied that it has received \(bytes) bytes.
          """)
        try conventions.require(
          position == last && bytes == count, .convention(.installation),
          missingRefusal(of: chunk.term, in: step, "reported \(bytes) bytes received") ?? """
            Expected \(id) to report \(count) contiguous bytes of the snapshot through \(last), but it reported \
            \(bytes) bytes of the snapshot through \(position).
            """)
      }
    }
  }

  /// Checks a chunk that a leader sends.
  func checkChunk(_ chunk: InstallSnapshot, to follower: ServerID, by view: ServerView, _ leader: ServerID)
    throws(Violation)
  {
    let last = chunk.snapshot.last
    guard last != .origin else {
      // Every follower already has that state.
      return try conventions.require(
        false, .convention(.installation), "\(leader) sent \(follower) a snapshot that covers no entry.")
    }
    guard let taken = snapshots[last.index], committed.holds(last) else {
      throw Violation(
        .safety(.installation),
        """
        \(leader) sent \(follower) a snapshot through \(last), but no state machine has taken such a \
        snapshot.\(termMismatch(at: last))
        """)
    }
    try require(
      taken.contains { $0.holds(chunk) }, .safety(.installation),
      """
      \(leader) sent \(follower) \(chunk.data.count) bytes at offset \(chunk.offset) of the snapshot through \
      \(last)\(chunk.isLast ? ", marked as the last chunk" : ""). Either the data differs from the snapshot at that \
      offset, or `isLast` is wrong.
      """)
    try conventions.require(
      chunk.isLast || taken.contains { $0.count > chunk.offset + chunk.data.count }, .convention(.installation),
      "\(leader) sent \(follower) the final bytes of the snapshot through \(last). Expected `isLast`, but it is false.")
    try require(
      chunk.snapshot.configuration == configuration(at: last.index), .safety(.installation),
      """
      \(leader) sent \(follower) a snapshot through \(last). Expected it to contain \(configuration(at: last.index)), \
      the configuration as of that entry, but it contains \(chunk.snapshot.configuration).
      """)
    guard let progress = view.followers.first(where: { $0.id == follower }) else { return }
    try conventions.require(
      progress.nextIndex <= view.base.index, .convention(.snapshotSending),
      """
      \(leader)'s log begins after \(view.base), and its nextIndex for \(follower) is \(progress.nextIndex). Expected \
      it to send entries, but it sent a snapshot.
      """)
  }
}

extension [UInt8] {
  /// Returns whether the chunk matches this snapshot at its offset and does not end it early.
  fileprivate func holds(_ chunk: InstallSnapshot) -> Bool {
    let end = chunk.offset + chunk.data.count
    return chunk.offset >= 0 && end <= count && self[chunk.offset..<end].hasSameBytes(as: chunk.data[...])
      && (!chunk.isLast || end == count)
  }
}
