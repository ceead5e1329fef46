// The FileDisk module stores a server's files in a real file system.
//
// `FileDisk` implements the `Disk` protocol. It performs each write and sync in a `Folder`, and holds a `FolderLock` so
// that two servers cannot use the same folder. File access goes through `SystemCalls`, which tests replace to inject
// failures. Start with the durability rules in the documentation of `FileDisk` below.

import Foundation
import Vocabulary

/// A `Disk` that stores a server's files in a folder of the file system.
///
/// Synced changes survive both a process crash and a power failure. `sync` flushes each changed file, and also the
/// folder if a file was created, renamed or removed, because losing a file's directory entry loses the file.
///
/// The implementation follows three rules:
///
/// 1. A file is synced through the descriptor that wrote it. The kernel reports a failed write-back to the descriptors
///    that are open at the time; a descriptor opened later can report success for lost data.
/// 2. After one failure, every operation fails. When `fsync` fails, the kernel may mark unwritten pages as clean, so a
///    retry would falsely succeed (Rebello et al., "Can Applications Recover from fsync Failures?", USENIX ATC 2020).
/// 3. An unreadable file is an error and is never treated as missing. A server that finds no files starts with an empty
///    state and could vote twice in a term.
public struct FileDisk: Disk, Sendable {
  /// Keeps a file open for as long as this value exists.
  package struct HeldFile: Sendable {
    fileprivate let file: Descriptor

    /// Frees the file gradually if it has been replaced, because freeing it at once delays every sync on its file
    /// system. The replacement must be durable. After an error, closing the file frees the rest.
    package func shrinkIfReplaced() { try? file.shrinkIfUnused() }
  }

  /// The path of the folder.
  public var folder: String { directory.path }

  /// The space on the folder's file system, if the system reports it.
  package var space: DiskSpace? { directory.space }

  private let directory: Folder
  private let lock: FolderLock
  /// The files open for writing, and whether each has changed since the last sync.
  private var openFiles: [(name: String, file: Descriptor, isDirty: Bool)] = []
  /// The files that should exist, and those among them that had to be created again.
  private var names: (expected: Set<String>, recreated: Set<String>) = ([], [])
  /// Whether the folder itself was changed since the last sync.
  private var isFolderDirty = false
  /// The first failure, which every later call throws again.
  private var failure: DiskFailure?

  /// The maximum number of open files. Opening another one closes one of them, after syncing it if necessary.
  package static let maxOpenFiles = 16

  /// Opens and locks a folder, creating it if necessary. Its parent folder must exist.
  ///
  /// - Throws: `DiskFailure` if the folder cannot be used or another process has locked it.
  public init(folder: String) throws(DiskFailure) { try self.init(folder: folder, calls: .posix) }

  package init(folder: String, calls: SystemCalls) throws(DiskFailure) {
    directory = try Folder(path: folder, calls)
    lock = try FolderLock(of: directory, calls)
    // A killed process may have left data only in the page cache, so sync it before the server relies on it. Then drop
    // the cache, which may still contain data from a failed sync that never reached the device.
    for name in try directory.fileNames() {
      let file = try directory.open(name, O_RDONLY)
      try file.sync()
      file.dropCache()
      names.expected.insert(name)
    }
    try directory.sync()
  }

  /// Returns the contents of the server's files, by name.
  public func files() throws(DiskFailure) -> [String: [UInt8]] { try files { _ in true } }

  /// Returns the contents of the files whose names satisfy a condition.
  package func files(where isNeeded: (String) -> Bool) throws(DiskFailure) -> [String: [UInt8]] {
    if let failure { throw failure }
    var files: [String: [UInt8]] = [:]
    for name in try directory.fileNames() where isNeeded(name) {
      files[name] = try directory.open(name, O_RDONLY).readAll()
    }
    return files
  }

  /// Keeps a file's contents allocated until the returned value is released, even if the file is replaced.
  ///
  /// Freeing a large file is slow and blocks the thread that closes it last, so this lets the caller choose that
  /// thread.
  package func hold(_ name: String) throws(DiskFailure) -> HeldFile {
    HeldFile(file: try directory.open(name, O_WRONLY))
  }

  /// Whether another program has deleted or replaced a file. Writes to it succeed, but a restart cannot read them.
  ///
  /// A replacement is found only with `inDepth`, which reads the file's metadata. On Linux, that slows its next sync.
  package func hasLost(_ name: String, inDepth: Bool = true) -> Bool {
    let file = inDepth ? position(of: name).map { openFiles[$0].file } : nil
    return names.recreated.contains(name) || (names.expected.contains(name) && !directory.has(name, as: file))
  }

  /// Makes existing files private to their owner, as new ones are. A folder that holds no others becomes private too.
  package func makePrivate(_ isOwn: (String) -> Bool) throws(DiskFailure) { try directory.makePrivate(where: isOwn) }

  /// A disk for the same folder, for use on another thread. It does not share this value's open files.
  package var forAnotherThread: FileDisk {
    var copy = self
    copy.openFiles = []
    return copy
  }

  /// Performs a write. The change is not guaranteed to be durable until `sync` returns.
  public mutating func perform(_ write: DiskWrite) throws(DiskFailure) {
    try unlessFailed { disk throws(DiskFailure) in
      try write.check()
      switch write {
      case .bytes(let bytes, let name, let offset): try disk.write(bytes, to: name, at: offset)
      case .cut(let name, let length): try disk.truncate(name, to: length)
      case .rename(let name, let other): try disk.rename(name, to: other)
      case .remove(let name): try disk.remove(name)
      }
    }
  }

  /// Makes all earlier changes durable.
  public mutating func sync() throws(DiskFailure) {
    try unlessFailed { disk throws(DiskFailure) in
      for position in disk.openFiles.indices { try disk.syncFile(at: position) }
      if disk.isFolderDirty { try disk.directory.sync() }
      disk.isFolderDirty = false
    }
  }

  // MARK: Changes

  private mutating func write(_ bytes: [UInt8], to name: String, at offset: Int) throws(DiskFailure) {
    try open(name, createIfMissing: true)?.write(bytes, at: offset)
  }

  private mutating func truncate(_ name: String, to length: Int) throws(DiskFailure) {
    try open(name, createIfMissing: false)?.truncate(to: length)
  }

  private mutating func rename(_ name: String, to other: String) throws(DiskFailure) {
    guard name != other, try directory.hasFile(name) else { return }
    _ = try directory.hasFile(other)
    try directory.rename(name, to: other)
    // The file will be synced under its new name. The file that it replaced is gone and needs no sync.
    forget(other)
    if let position = position(of: name) { openFiles[position].name = other }
    names.expected.remove(name)
    names.expected.insert(other)
    isFolderDirty = true
  }

  private mutating func remove(_ name: String) throws(DiskFailure) {
    guard try directory.hasFile(name) else { return }
    try directory.remove(name)
    forget(name)
    isFolderDirty = true
  }

  // MARK: Descriptors

  /// Returns a cached descriptor for writing to a file, or nil if the file does not exist and `createIfMissing` is
  /// false.
  private mutating func open(_ name: String, createIfMissing: Bool) throws(DiskFailure) -> Descriptor? {
    if let position = position(of: name) {
      openFiles[position].isDirty = true
      return openFiles[position].file
    }
    let exists = try directory.hasFile(name)
    guard exists || createIfMissing else { return nil }
    if openFiles.count == Self.maxOpenFiles {
      let position = openFiles.firstIndex { !$0.isDirty } ?? 0
      try syncFile(at: position)
      openFiles.remove(at: position)
    }
    let file = try directory.open(name, exists ? O_WRONLY : O_WRONLY | O_CREAT)
    openFiles.append((name, file, isDirty: true))
    if !exists { isFolderDirty = true }
    if !exists, !names.expected.insert(name).inserted { names.recreated.insert(name) }
    return file
  }

  private mutating func syncFile(at position: Int) throws(DiskFailure) {
    guard openFiles[position].isDirty else { return }
    try openFiles[position].file.sync()
    openFiles[position].isDirty = false
  }

  private func position(of name: String) -> Int? { openFiles.firstIndex { $0.name == name } }

  private mutating func forget(_ name: String) {
    if let position = position(of: name) { openFiles.remove(at: position) }
    names.expected.remove(name)
    names.recreated.remove(name)
  }

  /// Runs `action` and records its failure, unless an earlier operation has failed.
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
