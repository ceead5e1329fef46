import Vocabulary

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// A server's files in a folder of a real file system.
///
/// What is synced outlives the process and the machine: a file's bytes are brought to the device, and so is the folder
/// itself where a file was made, renamed or removed, because a file whose name is lost is lost too.
///
/// 1. The descriptor by which a file is changed is held until the file is synced by it. The system reports a failed
///    write-back to the descriptors that are open then; one that is opened later reports success for lost bytes.
/// 2. A disk that has failed once is not used again. After a failed `fsync` the system may take pages for clean that
///    never came to the device, so that a second try succeeds and reports nothing (Rebello et al., "Can Applications
///    Recover from fsync Failures?", USENIX ATC 2020).
/// 3. A file that cannot be read is an error, and never absent: a server that finds no files starts as a new one, and
///    can vote a second time in a term.
public struct FileDisk: Disk, Sendable {
  /// A file that stays as long as this value.
  package struct HeldFile: Sendable {
    fileprivate let file: Descriptor
  }

  /// The path of the folder.
  public var folder: String { place.path }

  private let place: Folder
  private let lock: FolderLock
  /// The files that are open for changes, and whether each was changed since the last sync.
  private var opened: [(name: String, file: Descriptor, isChanged: Bool)] = []
  /// Whether the folder itself was changed since the last sync.
  private var isFolderChanged = false
  /// The first failure. All later calls end with it too.
  private var failure: DiskFailure?

  /// How many files are held open at most. One more, and one of them is closed, after an early sync if it needs one.
  package static let maxHeldFiles = 16

  /// The disk in a folder, which is made if it is not there.
  ///
  /// - Throws: `DiskFailure` if the folder cannot be used, or if another process uses it.
  public init(folder: String) throws(DiskFailure) { try self.init(folder: folder, calls: .posix) }

  package init(folder: String, calls: SystemCalls) throws(DiskFailure) {
    place = try Folder(path: folder, calls)
    lock = try FolderLock(of: place, calls)
    // What a killed process left may be in memory only, and a server that reads it relies on it. What it failed to
    // sync may still be in the system's cache, and nowhere else: it must not be read.
    for name in try place.namesOfFiles() {
      let file = try place.open(name, O_RDONLY)
      try file.sync()
      file.dropCache()
    }
    try place.sync()
  }

  /// All files of the folder, by name.
  public func files() throws(DiskFailure) -> [String: [UInt8]] {
    if let failure { throw failure }
    var files: [String: [UInt8]] = [:]
    for name in try place.namesOfFiles() { files[name] = try place.open(name, O_RDONLY).readAll() }
    return files
  }

  /// Keeps what a file holds now, also if another file takes its place, until nothing refers to the returned value.
  ///
  /// To free a large file takes the system long, and the thread that lets go of it last has to wait.
  package func hold(_ name: String) throws(DiskFailure) -> HeldFile { HeldFile(file: try place.open(name, O_RDONLY)) }

  /// The same folder, for another thread. That one does not keep the files open that this value has open.
  package var forAnotherThread: FileDisk {
    var copy = self
    copy.opened = []
    return copy
  }

  /// Makes a change.
  public mutating func perform(_ write: DiskWrite) throws(DiskFailure) {
    try unlessFailed { disk throws(DiskFailure) in
      try write.check()
      switch write {
      case .bytes(let bytes, let name, let offset): try disk.write(bytes, to: name, at: offset)
      case .cut(let name, let length): try disk.cut(name, to: length)
      case .rename(let name, let other): try disk.rename(name, to: other)
      case .remove(let name): try disk.remove(name)
      }
    }
  }

  /// Makes all changes before it durable.
  public mutating func sync() throws(DiskFailure) {
    try unlessFailed { disk throws(DiskFailure) in
      for position in disk.opened.indices { try disk.syncFile(at: position) }
      if disk.isFolderChanged { try disk.place.sync() }
      disk.isFolderChanged = false
    }
  }

  // MARK: Changes

  private mutating func write(_ bytes: [UInt8], to name: String, at offset: Int) throws(DiskFailure) {
    try open(name, orMake: true)?.write(bytes, at: offset)
  }

  private mutating func cut(_ name: String, to length: Int) throws(DiskFailure) {
    try open(name, orMake: false)?.cut(to: length)
  }

  private mutating func rename(_ name: String, to other: String) throws(DiskFailure) {
    guard name != other, try place.hasFile(name) else { return }
    _ = try place.hasFile(other)
    try place.rename(name, to: other)
    // The file is synced under its new name. The file that had this name is gone, and need not be synced.
    forget(other)
    if let position = position(of: name) { opened[position].name = other }
    isFolderChanged = true
  }

  private mutating func remove(_ name: String) throws(DiskFailure) {
    guard try place.hasFile(name) else { return }
    try place.remove(name)
    forget(name)
    isFolderChanged = true
  }

  // MARK: Descriptors

  /// The file's descriptor, for a change. It stays open for the next one. Nil if there is no such file.
  private mutating func open(_ name: String, orMake: Bool) throws(DiskFailure) -> Descriptor? {
    if let position = position(of: name) {
      opened[position].isChanged = true
      return opened[position].file
    }
    let isThere = try place.hasFile(name)
    guard isThere || orMake else { return nil }
    if opened.count == Self.maxHeldFiles {
      let position = opened.firstIndex { !$0.isChanged } ?? 0
      try syncFile(at: position)
      opened.remove(at: position)
    }
    let file = try place.open(name, isThere ? O_WRONLY : O_WRONLY | O_CREAT)
    opened.append((name, file, isChanged: true))
    if !isThere { isFolderChanged = true }
    return file
  }

  private mutating func syncFile(at position: Int) throws(DiskFailure) {
    guard opened[position].isChanged else { return }
    try opened[position].file.sync()
    opened[position].isChanged = false
  }

  private func position(of name: String) -> Int? { opened.firstIndex { $0.name == name } }

  private mutating func forget(_ name: String) {
    if let position = position(of: name) { opened.remove(at: position) }
  }

  /// Does something, unless something has failed before.
  private mutating func unlessFailed(_ action: (inout FileDisk) throws(DiskFailure) -> Void) throws(DiskFailure) {
    if let failure { throw failure }
    do throws(DiskFailure) {
      try action(&self)
    } catch {
      failure = error
      throw error
    }
  }
}
