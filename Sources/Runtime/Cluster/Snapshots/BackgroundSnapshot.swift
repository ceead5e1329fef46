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
    /// The new journal could not be written. The old one is unchanged.
    case failed(DiskFailure)
  }

  /// Whether the work installs a leader's snapshot, instead of taking the server's own.
  let isInstalling: Bool
  let journal: PreparedJournal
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

  /// Queues the work with a copy of the server: installing `received`, or taking a snapshot if that is nil. All earlier
  /// writes to the disk must have been synced.
  init(
    installing received: SnapshotChunkBuffer?, of server: Server, in group: GroupID, on disk: FileDisk,
    by queue: DispatchQueue
  ) {
    self.queue = queue
    isInstalling = received != nil
    journal = PreparedJournal(of: group, on: disk)
    self.received = Mutex(received)
    replaced = Mutex((server, try? disk.hold(DiskWrite.remove(CourseJournal.file).inFiles(of: group).file)))
    queue.async {
      LargeStack.run {
        let outcome = self.isInstalling ? self.install(on: server) : self.takeSnapshot(of: server)
        if case .failed = outcome { self.journal.remove() }
        self.outcome.withLock { $0 = outcome }
      }
    }
  }

  private func takeSnapshot(of server: Server) -> Outcome {
    var server = server
    // An outdated snapshot changes nothing, but shows whether a real one would be wasted.
    if server.compact(through: server.base.index, []).0 == .postponed { return .postponed }
    let checked: CheckedSnapshot?
    do { checked = try server.layer((any ChecksSnapshots).self)?.checkedSnapshot() } catch {
      return .unusable(error.description)
    }
    guard
      let (last, data) = checked.map({ ($0.last, $0.data) }) ?? server.storeServer?.directSnapshot
        ?? server.stateMachineSnapshot
    else { return .none }
    digest.withLock { $0 = checked?.digest }
    let (answer, writes) = server.prepareCompaction(through: last, data)
    switch answer {
    case .done: return perform(writes, then: .compacted(server))
    case .postponed: return .postponed
    case .tooLarge: return .unusable("\(answer)")
    case .outdated, .beyondCommitted: return .taken(last: last, data: data)
    }
  }

  private func install(on server: Server) -> Outcome {
    var copy = server
    guard case (let writes, var rest)? = deliverSnapshot(to: &copy) else { return .none }
    // A `PacedServer` restores its state machine in its next step, which can run while the journal is written.
    let written = Mutex(Outcome.none)
    let writer = DispatchQueue(label: "snapshot writer")
    writer.async { written.withLock { $0 = self.perform(writes, then: .none) } }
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

  /// Writes to the new journal. Returns `outcome`, or the failure.
  func perform(_ writes: [DiskWrite], then outcome: Outcome) -> Outcome {
    do { try journal.perform(writes) } catch { return .failed(error) }
    return outcome
  }

  /// Releases the copy, the replaced state and any unused new journal on the background thread.
  func releaseResources() {
    queue.async {
      LargeStack.run {
        self.outcome.withLock { $0 = nil }
        self.journal.remove()
        let old = self.replaced.withLock { $0.take()?.journal }
        old?.shrinkIfReplaced()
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
