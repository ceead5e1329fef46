import Dispatch
import FileDisk
import Synchronization
import Vocabulary

/// Takes or installs a snapshot on a background thread, using a copy of the server.
///
/// Serializing or loading a large state, writing it and syncing it can take seconds, and the server must keep handling
/// messages meanwhile. Because the server is a value type, the copy is cheap and is unaffected by later changes.
final class BackgroundSnapshot<Server: ProcessServer>: Sendable {
  enum Outcome: Sendable {
    /// The copy has compacted its log and synced its new journal.
    case compacted(Server)
    /// The snapshot was taken, but the copy could not compact its log. The server retries and reports the reason.
    case taken(last: Index, data: [UInt8])
    /// The log cannot be compacted yet. The server does not retry with this snapshot, because success would mean
    /// rewriting the whole journal on its own thread.
    case postponed
    /// The copy has installed the leader's snapshot and synced its new journal. The remaining effects are attached.
    case installed(Server, [Effect])
    /// The snapshot cannot be taken or restored, for this reason. The journal is unchanged.
    case unusable(String)
    /// No background work was needed.
    case none
    case failed(DiskFailure)
  }

  /// Whether the work installs a leader's snapshot, instead of taking the server's own.
  let isInstalling: Bool
  /// That snapshot, until the background thread takes it.
  private let received: Mutex<SnapshotChunkBuffer?>
  /// The outcome, or nil until the work has finished.
  let outcome = Mutex<Outcome?>(nil)
  /// The digest of the snapshot that was taken. It is set before the outcome.
  let digest = Mutex<StateDigest?>(nil)
  /// The state and journal that will be replaced. Freeing them is also slow, so the background thread keeps the last
  /// reference.
  private let replaced: Mutex<(server: Server, journal: FileDisk.HeldFile?)?>
  /// The serial queue that runs the work.
  private let queue: DispatchQueue

  /// The number of bytes written between syncs. This bounds how long the server's own syncs are delayed.
  private static var syncInterval: Int { 1 << 21 }
  /// The size of one write, which is copied from the snapshot first, and so should fit in the processor's cache.
  private static var writeSize: Int { 1 << 17 }

  /// Queues the work with a copy of the server: installing `received`, or taking a snapshot if that is nil. All earlier
  /// writes to the disk must have been synced.
  init(
    installing received: SnapshotChunkBuffer?, of server: Server, in group: GroupID, on disk: FileDisk,
    by queue: DispatchQueue
  ) {
    self.queue = queue
    isInstalling = received != nil
    self.received = Mutex(received)
    replaced = Mutex((server, try? disk.hold(DiskWrite.remove(CourseJournal.file).inFiles(of: group).file)))
    queue.async { [disk = disk.forAnotherThread] in
      LargeStack.run {
        var disk = disk
        let outcome =
          self.isInstalling
          ? self.install(on: server, in: group, disk) : self.takeSnapshot(of: server, in: group, on: &disk)
        self.outcome.withLock { $0 = outcome }
      }
    }
  }

  private func takeSnapshot(of server: Server, in group: GroupID, on disk: inout FileDisk) -> Outcome {
    var server = server
    // An outdated snapshot changes nothing, but shows whether a real one would be wasted.
    if server.compact(through: server.base.index, []).0 == .postponed { return .postponed }
    let checked: CheckedSnapshot?
    do { checked = try (server as? any ChecksSnapshots)?.checkedSnapshot() } catch {
      return .unusable(error.description)
    }
    guard let (last, data) = checked.map({ ($0.last, $0.data) }) ?? server.storeSnapshot ?? server.stateMachineSnapshot
    else { return .none }
    digest.withLock { $0 = checked?.digest }
    let (answer, writes) = server.prepareCompaction(through: last, data)
    switch answer {
    case .done: return Self.perform(writes, in: group, on: &disk, then: .compacted(server))
    case .postponed: return .postponed
    case .tooLarge: return .unusable("\(answer)")
    case .outdated, .beyondCommitted: return .taken(last: last, data: data)
    }
  }

  private func install(on server: Server, in group: GroupID, _ disk: FileDisk) -> Outcome {
    var copy = server
    guard case (let writes, var rest)? = deliverSnapshot(to: &copy) else { return .none }
    // A `PacedServer` restores its state machine in its next step, which can run while the journal is written.
    let written = Mutex(Outcome.none)
    let writer = DispatchQueue(label: "snapshot writer")
    writer.async {
      var disk = disk
      written.withLock { $0 = Self.perform(writes, in: group, on: &disk, then: .none) }
    }
    if rest.contains(.requestWork) { rest += copy.timerFired(.work) }
    if case .failed(let failure) = writer.sync(execute: { written.withLock { $0 } }) { return .failed(failure) }
    return copy.stateMachineFailure.map { .unusable($0) } ?? .installed(copy, rest)
  }

  /// Delivers the snapshot as one chunk. Returns the writes for this thread, and the effects for the event loop.
  private func deliverSnapshot(to copy: inout Server) -> (writes: [DiskWrite], rest: [Effect])? {
    guard case (let whole?, let sender)? = received.withLock({ $0.take().map { ($0.joined, $0.sender) } }) else {
      return nil
    }
    guard var preparing = copy as? any PreparesJournal else {
      let effects = copy.receive(.installSnapshot(whole), from: sender)
      return effects.withPreparedFile ?? ([], effects)
    }
    defer { copy = preparing as? Server ?? copy }
    return preparing.prepareInstallation(whole, from: sender)
  }

  private static func perform(
    _ writes: [DiskWrite], in group: GroupID, on disk: inout FileDisk, then outcome: Outcome
  ) -> Outcome {
    do throws(DiskFailure) {
      for write in writes { try perform(write.inFiles(of: group), on: &disk) }
      try disk.sync()
      return outcome
    } catch {
      return .failed(error)
    }
  }

  private static func perform(_ write: DiskWrite, on disk: inout FileDisk) throws(DiskFailure) {
    guard case .bytes(let bytes, let file, let offset) = write else { return try disk.perform(write) }
    for start in stride(from: 0, to: bytes.count, by: writeSize) {
      let part = Array(bytes[start..<min(start + writeSize, bytes.count)])
      try disk.perform(.bytes(part, of: file, at: offset + start))
      if (start + part.count).isMultiple(of: syncInterval) { try disk.sync() }
    }
  }

  /// Releases the copy and the replaced state on the background thread.
  func releaseResources() {
    queue.async {
      LargeStack.run {
        self.outcome.withLock { $0 = nil }
        let journal = self.replaced.withLock { $0.take()?.journal }
        journal?.shrinkIfReplaced()
      }
    }
  }
}

extension [Effect] {
  /// Splits effects that rewrite a file into the writes that create the new file and the effects from the rename
  /// onward. Returns nil for any other effects.
  ///
  /// The new file is given a different name, because the server may be writing a file with the original name.
  fileprivate var withPreparedFile: (writes: [DiskWrite], rest: [Effect])? {
    for (index, effect) in enumerated() {
      guard case .write(.rename(let new, let file)) = effect else { continue }
      let prepared = "\(file).prepared"
      var writes: [DiskWrite] = []
      for effect in self[..<index] {
        switch effect {
        case .write(.bytes(let bytes, new, let offset)): writes.append(.bytes(bytes, of: prepared, at: offset))
        case .write(.cut(new, let length)): writes.append(.cut(prepared, to: length))
        case .sync: break
        default: return nil
        }
      }
      return (writes, [.write(.rename(prepared, to: file))] + self[(index + 1)...])
    }
    return nil
  }
}
