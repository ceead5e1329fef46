import Dispatch
import FileDisk
import Vocabulary

// The event loop's share of taking and installing snapshots. `BackgroundSnapshot` does the rest.

extension HostedServer {
  /// The members whose states differed from this server's in the latest comparison.
  var divergentPeers: ServerSet {
    snapshots.digests.divergent.isEmpty ? [] : snapshots.digests.divergent.intersection(members)
  }

  /// Records the digest of the key-value store. Idle replicas do so every second, and busy ones every 1,024 entries.
  func recordStoreDigest() {
    guard let (keys, applied) = server.storeServer?.store else { return }
    let digest = StateDigest(position: applied.intValue, checksum: UInt32(keys.checksum >> 32))
    snapshots.storeDigests.insert(digest, at: 0)
  }

  /// Handles a chunk of a leader's snapshot. The last one is answered when the snapshot has been installed.
  func collect(_ chunk: InstallSnapshot, from sender: ServerID) {
    var step = server.receive(.installSnapshot(chunk.withoutData), from: sender)
    defer { effects.add(step) }
    guard let index = step.firstIndex(where: { $0.asksForChunk }) else { return }
    step.remove(at: index)
    guard let bytes = buffer(chunk, from: sender) else { return }
    let reply = chunk.reply(.received(last: chunk.snapshot.last, bytes: bytes), in: chunk.term)
    step.append(.send(.installSnapshotReply(reply), to: sender))
  }

  /// Keeps a chunk if it is needed. Returns the number of bytes to acknowledge, or nil to let the leader wait.
  private func buffer(_ chunk: InstallSnapshot, from sender: ServerID) -> Int? {
    if snapshots.job?.isInstalling == true || snapshots.incoming?.isComplete == true {
      return snapshots.progress?.acknowledgment(of: chunk)
    }
    if snapshots.incoming?.includes(chunk) != true {
      discardIncomingSnapshot()
      snapshots.incoming = SnapshotChunkBuffer(like: chunk, from: sender)
    }
    snapshots.incoming?.add(chunk)
    guard snapshots.incoming?.isComplete == true else { return snapshots.incoming?.count }
    snapshots.progress = InstallationProgress(lastChunk: chunk)
    return nil
  }

  func discardIncomingSnapshot() {
    if let incoming = snapshots.incoming.take() { freeInBackground(consume incoming) }
  }

  // MARK: Starting

  /// Returns whether work is ready for the background thread.
  func updateSnapshotWork(at now: MonotonicInstant) -> Bool {
    precondition(effects.isEmpty, "the durable status must be current")
    guard let status = durable, snapshots.job == nil else { return false }
    if snapshots.incoming?.isUseful(to: status) == false { discardIncomingSnapshot() }
    let start = snapshots.lastStart ?? server.base.index
    snapshots.lastStart = start
    if snapshots.isAutomatic, start.distance(to: status.commitIndex) >= SnapshotState<Server>.maxEntries {
      snapshots.isDue = true
    }
    return snapshots.incoming?.isComplete == true
      || (snapshots.isDue && snapshots.retry ?? now <= now && !retention.postponesCompaction)
  }

  /// Starts installing the snapshot that has arrived, or else taking one.
  func beginSnapshot(on disk: FileDisk, by queue: DispatchQueue) {
    precondition(effects.isEmpty, "the copy must not be ahead of the journal")
    precondition(snapshots.job == nil, "two jobs would write the same file")
    let received = snapshots.incoming?.isComplete == true ? snapshots.incoming.take() : nil
    if received == nil {
      snapshots.isDue = false
      snapshots.lastStart = server.status.commitIndex
    }
    snapshots.hasWritten = false
    snapshots.tail = nil
    snapshots.job = BackgroundSnapshot(installing: received, of: server, in: group, on: disk, by: queue)
    snapshots.unreleasedJob = snapshots.job
  }

  // MARK: Finishing

  /// Takes the next step once the background thread has finished, and removes the job after the last one.
  ///
  /// - Returns: the result of a compaction, if one has ended.
  func advanceSnapshot(at now: MonotonicInstant) -> Compaction? {
    guard let job = snapshots.job, let outcome = job.outcome.withLock({ $0 }) else { return nil }
    if case .failed(let failure) = outcome {
      snapshots.recordFailure(failure, at: now)
      return .postponed
    }
    if job.isInstalling {
      install(outcome)
      return nil
    }
    guard let (answer, effects) = compact(outcome) else { return nil }
    self.effects.add(effects)
    snapshots.job = nil
    if case .unusable(let reason) = outcome {
      snapshots.failure = reason
    } else if answer == .postponed {
      // The server would ask again only after another whole interval, which would double its log.
      snapshots.isDue = true
      snapshots.retry = now + .seconds(1)
    } else {
      snapshots.failure = nil
    }
    return answer
  }

  /// Compacts the log, or returns nil if it is too early.
  private func compact(_ outcome: BackgroundSnapshot<Server>.Outcome) -> (Compaction, [Effect])? {
    switch outcome {
    case .compacted(let copy) where !retention.postponesCompaction:
      snapshots.tail = snapshots.tail ?? JournalTail(after: copy.base.index)
      if let index = snapshots.tail?.nextStep(in: server.persistent) {
        extendJournal(of: copy, through: index)
        return nil
      }
      if retention.awaitsEntries(through: copy.base.index, in: server.status) { return nil }
      // Write the last entries here too, because a failed effect is fatal. Only the rename is left.
      return extendJournal(of: copy, through: server.status.last.index).map { server.compact(like: $0) }
    case .taken(let last, let data): return server.compact(through: last, data)
    case .compacted, .postponed, .unusable: return (.postponed, [])
    case .none, .installed, .failed: return (.outdated(by: server.base), [])
    }
  }

  /// Adds missing entries to a copy's journal, and updates the job's outcome. Returns the new copy, or nil on failure.
  @discardableResult
  private func extendJournal(of copy: Server, through index: Index) -> Server? {
    guard var preparing = copy as? any PreparesJournal, let job = snapshots.job else { return copy }
    // This bypasses the shared journal, whose writes could otherwise reach the file of a later attempt.
    let write = preparing.extendJournal(through: index, of: server.persistent)
    let extended = preparing as? Server ?? copy
    let outcome = write.map { job.perform([$0], then: .compacted(extended)) } ?? .compacted(extended)
    job.outcome.withLock { $0 = outcome }
    if case .failed = outcome { return nil }
    return extended
  }

  /// Replaces the server with the copy that installed the snapshot, discarding the events handled since the copy was
  /// made. That is safe only if they caused no writes, as with heartbeats and requests that clients retry. Otherwise
  /// the leader sends its snapshot again.
  private func install(_ outcome: BackgroundSnapshot<Server>.Outcome) {
    // A pending effect may be a write.
    guard effects.isEmpty else { return }
    snapshots.job = nil
    if case .unusable(let reason) = outcome { snapshots.installationFailure = reason }
    guard case .installed(let copy, let remaining) = outcome, !snapshots.hasWritten else { return }
    server = copy
    snapshots.failure = nil
    snapshots.lastStart = copy.base.index
    effects.add(remaining)
  }
}

extension Effect {
  /// Whether the effect is the reply of a server that needs more of a snapshot.
  fileprivate var asksForChunk: Bool {
    if case .send(.installSnapshotReply(let reply), _) = self, case .received = reply.outcome { true } else { false }
  }
}
