import Vocabulary

/// An in-memory disk that simulates the effects of crashes.
///
/// Which unsynced changes survive a crash depends on the disk's `faults` and on the seed.
public struct MemoryDisk: Disk, Hashable, Sendable {
  /// The faults that a disk can exhibit.
  public struct Faults: Hashable, Sendable {
    /// Whether a crash can lose any subset of the unsynced changes, instead of only the most recent ones.
    public var forgetsAnyWrite = false
    /// Whether a crash can leave the last write incomplete.
    public var tearsWrites = false
    /// The probability that a crash flips one bit in the unsynced data.
    public var bitFlip = 0.0
    /// The number of changes and syncs that will still succeed, or nil for no limit. After that, every operation fails
    /// and stops the server.
    public var operationsBeforeFailure: Int?
    /// The duration of a sync. The server is blocked during this time.
    public var syncTime: ClosedRange<Duration> = .zero ... .zero

    /// Creates the default faults: a crash can lose unsynced changes, but nothing else goes wrong.
    public init() {}
  }

  /// The faults of this disk.
  public var faults = Faults()
  /// The state that the host preserves for a server that does not write to disk itself.
  private(set) var savedState: PersistentState
  /// The number of changes and syncs requested so far.
  public private(set) var writes = 0, syncs = 0
  private var durable: MemoryFiles
  private var unsynced: [DiskWrite] = []
  /// The error from an invalid change. Every operation fails with it until the next crash.
  private var stickyError: DiskFailure?

  /// Creates a disk with the given contents.
  public init(_ image: DiskImage = DiskImage()) {
    savedState = image.savedState
    durable = MemoryFiles(image.files)
  }

  /// Returns all files, including unsynced changes.
  public func files() -> [String: [UInt8]] {
    var files = durable
    for write in unsynced { files.perform(write) }
    return files.byName
  }

  /// The contents that a server would find at startup.
  public var image: DiskImage { DiskImage(savedState: savedState, files: files()) }

  /// Applies a change. It is not durable until the next sync.
  public mutating func perform(_ write: DiskWrite) throws(DiskFailure) {
    writes += 1
    try beginOperation("to change \(write.file)")
    do throws(DiskFailure) {
      try write.check()
    } catch {
      stickyError = error
      throw error
    }
    unsynced.append(write)
  }

  /// Makes all earlier changes durable.
  public mutating func sync() throws(DiskFailure) {
    syncs += 1
    try beginOperation("to sync")
    for write in unsynced { durable.perform(write) }
    unsynced.removeAll(keepingCapacity: true)
  }

  /// Modifies the durable contents of a file to simulate corruption.
  public mutating func damage(_ file: String, _ change: (inout [UInt8]) -> Void) {
    durable.change(file, change)
  }

  /// Simulates a crash, which may lose or damage unsynced changes. `savedState` is the state that the host preserves
  /// for a server that does not write to disk itself.
  public mutating func crash(keeping savedState: PersistentState, _ random: inout Random) {
    var survivors: [DiskWrite]
    if faults.forgetsAnyWrite {
      survivors = unsynced.filter { _ in random.chance(0.5) }
    } else {
      survivors = Array(unsynced.prefix(Int(random.below(UInt64(unsynced.count) + 1))))
    }
    if faults.tearsWrites, let last = survivors.popLast() {
      survivors.append(last.torn(&random))
    }
    if random.chance(faults.bitFlip), let last = survivors.popLast() {
      survivors.append(last.flipped(&random))
    }
    self.savedState = savedState
    for write in survivors { durable.perform(write) }
    unsynced.removeAll()
    stickyError = nil
  }

  /// Loses all writes since the last sync.
  mutating func discardUnsynced() { unsynced.removeAll() }

  /// Returns a copy without the statistics. If the server is running, its next crash replaces `savedState`, so that is
  /// omitted too.
  func contents(isRunning: Bool) -> MemoryDisk {
    var disk = self
    disk.writes = 0
    disk.syncs = 0
    disk.savedState = isRunning ? PersistentState() : savedState
    return disk
  }

  private mutating func beginOperation(_ operation: @autoclosure () -> String) throws(DiskFailure) {
    if let stickyError { throw stickyError }
    guard let remaining = faults.operationsBeforeFailure else { return }
    faults.operationsBeforeFailure = max(0, remaining - 1)
    guard remaining > 0 else { throw DiskFailure("the disk failed \(operation())") }
  }
}

extension DiskWrite {
  /// Returns a random, possibly empty prefix of the write.
  fileprivate func torn(_ random: inout Random) -> DiskWrite {
    guard case .bytes(let bytes, let file, let offset) = self else { return self }
    return .bytes(Array(bytes.prefix(Int(random.below(UInt64(bytes.count) + 1)))), of: file, at: offset)
  }

  fileprivate func flipped(_ random: inout Random) -> DiskWrite {
    guard case .bytes(var bytes, let file, let offset) = self, !bytes.isEmpty else { return self }
    bytes[Int(random.below(UInt64(bytes.count)))] ^= 1 << UInt8(random.below(8))
    return .bytes(bytes, of: file, at: offset)
  }
}
