import Dispatch
import FileDisk
import Synchronization
import Vocabulary

/// Takes or installs a snapshot on a background thread, using a copy of the server.
///
/// Serializing or loading a large state, writing it and syncing it can take seconds, and the server must keep handling
/// messages meanwhile. Because the server is a value type, the copy is cheap and is unaffected by later changes.
final class BackgroundSnapshot<Server: ProcessServer>: Sendable {
  enum Event: Sendable {
    /// The server needs a new snapshot.
    case snapshotDue
    /// The last chunk of a leader's snapshot has arrived.
    case snapshotArrived(InstallSnapshot, from: ServerID)
  }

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
    /// The snapshot cannot be taken or restored, for this reason. Nothing has been written.
    case unusable(String)
    /// No background work was needed.
    case none
    case failed(DiskFailure)
  }

  let event: Event
  private let outcome = Mutex<Outcome?>(nil)
  /// The digest of the snapshot that was taken. It is set before the outcome.
  let digest = Mutex<StateDigest?>(nil)
  /// The state and journal that will be replaced. Freeing them is also slow, so the background thread keeps the last
  /// reference.
  private let replaced: Mutex<(server: Server, journal: FileDisk.HeldFile?)?>
  /// The serial queue that runs the work.
  private let queue: DispatchQueue

  /// The number of bytes written between syncs. This bounds how long the server's own syncs are delayed.
  private static var partSize: Int { 1 << 20 }

  /// Queues the work with a copy of the server. All earlier writes to the disk must have been synced.
  static func begin(
    _ event: Event, of server: Server, in group: GroupID, on disk: FileDisk, by queue: DispatchQueue
  ) -> BackgroundSnapshot {
    let journal = try? disk.hold(DiskWrite.remove(CourseJournal.file).inFiles(of: group).file)
    let longEvent = BackgroundSnapshot(event, queue, replaced: (server, journal))
    queue.async { [disk = disk.forAnotherThread] in
      giveWay()
      LargeStack.run {
        var disk = disk
        let outcome =
          switch event {
          case .snapshotDue: longEvent.takeSnapshot(of: server, in: group, on: &disk)
          case .snapshotArrived(let chunk, let sender): install(chunk, from: sender, on: server, in: group, &disk)
          }
        longEvent.outcome.withLock { $0 = outcome }
      }
    }
    return longEvent
  }

  private init(_ event: Event, _ queue: DispatchQueue, replaced: (server: Server, journal: FileDisk.HeldFile?)) {
    self.event = event
    self.queue = queue
    self.replaced = Mutex(replaced)
  }

  private func takeSnapshot(of server: Server, in group: GroupID, on disk: inout FileDisk) -> Outcome {
    var server = server
    let checked: CheckedSnapshot?
    do { checked = try (server as? any ChecksSnapshots)?.checkedSnapshot() } catch {
      return .unusable(error.description)
    }
    guard let (last, data) = checked.map({ ($0.last, $0.data) }) ?? server.stateMachineSnapshot else { return .none }
    digest.withLock { $0 = checked?.digest }
    let (answer, writes) = server.prepareCompaction(through: last, data)
    switch answer {
    case .done: return Self.perform(writes, in: group, on: &disk, then: .compacted(server))
    case .postponed: return .postponed
    case .tooLarge: return .unusable("\(answer)")
    case .outdated, .beyondCommitted: return .taken(last: last, data: data)
    }
  }

  private static func install(
    _ chunk: InstallSnapshot, from sender: ServerID, on server: Server, in group: GroupID, _ disk: inout FileDisk
  ) -> Outcome {
    guard !(Server.self is any HasOwnFiles.Type) else { return .none }
    var server = server
    guard let (writes, rest) = server.receive(.installSnapshot(chunk), from: sender).withPreparedFile else {
      return .none
    }
    if let failure = server.stateMachineFailure { return .unusable(failure) }
    return perform(writes, in: group, on: &disk, then: .installed(server, rest))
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
    for start in stride(from: 0, to: bytes.count, by: partSize) {
      let part = Array(bytes[start..<min(start + partSize, bytes.count)])
      try disk.perform(.bytes(part, of: file, at: offset + start))
      try disk.sync()
    }
  }

  /// Calls `body` with the outcome. Returns nil if the work has not finished.
  func use<Result: Sendable>(_ body: (Outcome) -> Result) -> Result? {
    outcome.withLock { $0.map(body) }
  }

  /// Releases the copy and the replaced state on the background thread.
  func end() {
    queue.async {
      LargeStack.run {
        self.outcome.withLock { $0 = nil }
        self.replaced.withLock { $0 = nil }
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
    for (place, effect) in enumerated() {
      guard case .write(.rename(let new, let file)) = effect else { continue }
      let prepared = "\(file).prepared"
      var writes: [DiskWrite] = []
      for effect in self[..<place] {
        switch effect {
        case .write(.bytes(let bytes, new, let offset)): writes.append(.bytes(bytes, of: prepared, at: offset))
        case .write(.cut(new, let length)): writes.append(.cut(prepared, to: length))
        case .sync: break
        default: return nil
        }
      }
      return (writes, [.write(.rename(prepared, to: file))] + self[(place + 1)...])
    }
    return nil
  }
}
