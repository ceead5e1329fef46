import Vocabulary

/// Compaction and InstallSnapshot (§7, Figure 13).
extension VariantServer {
  /// A snapshot that the leader is sending, one chunk at a time.
  struct Transfer: Hashable {
    let snapshot: Snapshot
    var offset = 0
    /// Replies with a lower number refer to earlier chunks.
    let minReplyNumber: RequestNumber
    var beatsWaited = 0
    var retryInterval = 2
  }

  /// Replaces the log through `last` with a snapshot.
  public mutating func compact(through last: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    let i = last.intValue
    if i <= baseIndex { return (.outdated(by: base), []) }
    if i > commitIndex { return (.beyondCommitted(index(commitIndex)), []) }
    if data.count > Compaction.maxSnapshotSize { return (.tooLarge, []) }
    if beatsUntilCompaction > 0 && log.reduce(0, { $0 + $1.size }) < settings.snapshots.maxLogSize {
      return (.postponed, [])
    }
    // A snapshot must contain a configuration, and a new server may not have received one yet.
    if Choice.noInitialConfiguration.isOn && configuration(at: i) == .none { return (.postponed, []) }
    save(Snapshot(SnapshotMetadata(last: position(i), configuration: configuration(at: i)), data: data))
    return (.done(through: base), finishEvent())
  }

  private mutating func save(_ new: Snapshot) {
    if contains(new.last) { log.removeFirst(new.last.index.intValue - baseIndex) } else { truncate(after: baseIndex) }
    configurationIndexes.removeAll { $0 <= new.last.index.intValue }
    snapshot = new
  }

  mutating func requestSnapshotIfDue() {
    guard let interval = settings.snapshots.interval else { return }
    guard bytesSinceSnapshotRequest >= max(1, interval, snapshot?.data.count ?? 0) else { return }
    bytesSinceSnapshotRequest = 0
    effects.append(.takeSnapshot(through: index(commitIndex)))
  }

  mutating func accept(_ request: InstallSnapshot) -> InstallSnapshot.Reply.Outcome {
    let last = request.snapshot.last
    if last.index.intValue <= commitIndex || (contains(last) && !Choice.saveSnapshotKeepSuffix.isOn) {
      (partialSnapshot, partialData) = (nil, [])
      if !Choice.noCommitFromSnapshot.isOn { commit(through: last.index.intValue) }
      return .installed(through: last.index)
    }
    if partialSnapshot != request.snapshot || (Choice.offsetZeroRestarts.isOn && request.offset == 0) {
      (partialSnapshot, partialData) = (request.snapshot, [])
    }
    guard request.offset == partialData.count else { return .received(last: last, bytes: partialData.count) }
    partialData += request.data
    guard request.isLast else { return .received(last: last, bytes: partialData.count) }
    let complete = Snapshot(request.snapshot, data: partialData)
    save(complete)
    (partialSnapshot, partialData, commitIndex, bytesSinceSnapshotRequest) = (nil, [], baseIndex, 0)
    effects.append(.restore(complete))
    return .installed(through: last.index)
  }

  mutating func handle(_ reply: InstallSnapshot.Reply, from id: ServerID) {
    guard let follower = followers[id], reply.number >= follower.minReplyNumber else { return }
    if !Choice.neverPostpone.isOn { beatsUntilCompaction = 10 }
    switch reply.outcome {
    case .refused: break
    case .installed(let through): recordMatch(of: id, through: through.intValue)
    case .received(let last, let bytes):
      guard let transfer = follower.transfer, transfer.snapshot.last == last, reply.number >= transfer.minReplyNumber,
        bytes != transfer.offset, 0...transfer.snapshot.data.count ~= bytes
      else { return }
      if bytes > transfer.offset { followers[id]?.beatsWithoutProgress = 0 }
      sendChunk(of: Transfer(snapshot: transfer.snapshot, offset: bytes, minReplyNumber: nextNumber), to: id)
    }
  }

  mutating func startTransferIfNeeded(to id: ServerID) {
    guard let snapshot, let follower = followers[id], follower.nextIndex <= baseIndex else { return }
    if follower.transfer == nil { sendChunk(of: Transfer(snapshot: snapshot, minReplyNumber: nextNumber), to: id) }
  }

  /// Counts a heartbeat, and retransmits the current chunk with exponential backoff.
  mutating func tickTransfer(to id: ServerID) {
    followers[id]?.transfer?.beatsWaited += 1
    guard var transfer = followers[id]?.transfer, transfer.beatsWaited >= transfer.retryInterval else { return }
    (transfer.beatsWaited, transfer.retryInterval) = (0, min(transfer.retryInterval * 2, 16))
    sendChunk(of: transfer, to: id)
  }

  private mutating func sendChunk(of transfer: Transfer, to id: ServerID) {
    followers[id]?.transfer = transfer
    let rest = transfer.snapshot.data[transfer.offset...]
    let chunk = Choice.oneChunk.isOn ? rest : rest.prefix(max(1, settings.snapshots.chunkSize))
    let request = InstallSnapshot(
      term: currentTerm, number: takeNumber(), snapshot: transfer.snapshot.metadata, offset: transfer.offset,
      data: Array(chunk), isLast: chunk.count == rest.count)
    effects.append(.send(.installSnapshot(request), to: id))
  }
}
