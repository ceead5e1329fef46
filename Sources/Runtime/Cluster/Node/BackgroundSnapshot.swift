import Dispatch
import FileDisk
import Persistence
import Synchronization
import Vocabulary

/// An event that another thread handles, with a copy of the server, because it is about the whole state.
///
/// To serialize a large state, or to read one, to write it and to sync it can take many seconds. The server goes on
/// meanwhile, and answers its leader: a copy of a value costs nothing, and does not change when the original does.
final class BackgroundSnapshot<Server: ProcessServer>: Sendable {
  enum Event: Sendable {
    /// It is time for a snapshot.
    case snapshotDue
    /// The last chunk of a leader's snapshot has arrived.
    case snapshotArrived(InstallSnapshot, from: ServerID)
  }

  enum Outcome: Sendable {
    /// The copy has compacted its log, and what it wrote is on the disk.
    case compacted(Server)
    /// The snapshot is taken, and the copy could not compact its log. The server itself will say why.
    case taken(last: Index, data: [UInt8])
    /// The log has to stay as it is for now. By the time the snapshot was taken the server itself may see that
    /// differently, but it would write its whole journal between two heartbeats.
    case postponed
    /// The copy has installed the leader's snapshot. The new journal is on the disk, and these effects are left.
    case installed(Server, [Effect])
    /// There is nothing that takes long.
    case none
    case failed(DiskFailure)
  }

  let event: Event
  private let outcome = Mutex<Outcome?>(nil)
  /// What the server will replace. To free the memory and the file of a large state takes long, too, so the other
  /// thread lets go of them last.
  private let replaced: Mutex<(server: Server, journal: FileDisk.HeldFile?)?>
  /// The thread.
  private let queue: DispatchQueue

  /// So many bytes are written between two syncs. The server's own syncs wait for no more than these.
  private static var partSize: Int { 1 << 20 }

  /// Begins with a copy of the server, as soon as the thread is free. The disk's changes so far must be synced.
  static func begin(
    _ event: Event, of server: Server, in group: GroupID, on disk: FileDisk, by queue: DispatchQueue
  ) -> BackgroundSnapshot {
    let journal = try? disk.hold(DiskWrite.remove(Journal.file).inFiles(of: group).file)
    let longEvent = BackgroundSnapshot(event, queue, replaced: (server, journal))
    queue.async { [disk = disk.forAnotherThread] in
      giveWay()
      var disk = disk
      let outcome =
        switch event {
        case .snapshotDue: takeSnapshot(of: server, in: group, on: &disk)
        case .snapshotArrived(let chunk, let sender): install(chunk, from: sender, on: server, in: group, &disk)
        }
      longEvent.outcome.withLock { $0 = outcome }
    }
    return longEvent
  }

  private init(_ event: Event, _ queue: DispatchQueue, replaced: (server: Server, journal: FileDisk.HeldFile?)) {
    self.event = event
    self.queue = queue
    self.replaced = Mutex(replaced)
  }

  private static func takeSnapshot(of server: Server, in group: GroupID, on disk: inout FileDisk) -> Outcome {
    var server = server
    guard let (last, data) = server.stateMachineSnapshot else { return .none }
    let (answer, writes) = server.prepareCompaction(through: last, data)
    switch answer {
    case .done: return perform(writes, in: group, on: &disk, then: .compacted(server))
    case .postponed: return .postponed
    case .outdated, .beyondCommitted, .tooLarge: return .taken(last: last, data: data)
    }
  }

  private static func install(
    _ chunk: InstallSnapshot, from sender: ServerID, on server: Server, in group: GroupID, _ disk: inout FileDisk
  ) -> Outcome {
    var server = server
    guard let (writes, rest) = server.receive(.installSnapshot(chunk), from: sender).withPreparedFile else {
      return .none
    }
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

  /// Uses the outcome, if there is one by now.
  func use<Result: Sendable>(_ body: (Outcome) -> Result) -> Result? {
    outcome.withLock { $0.map(body) }
  }

  /// Forgets the copy, and what was replaced.
  func end() {
    queue.async {
      self.outcome.withLock { $0 = nil }
      self.replaced.withLock { $0 = nil }
    }
  }
}

extension [Effect] {
  /// The writes that make a new file, if effects begin so, and the effects from where that file replaces another one.
  ///
  /// The file gets a name of its own here: the server itself may write one of the old name at the same time.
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
