import FileDisk
import Foundation
import Synchronization

/// An in-memory file system with one folder, "server". A crash loses everything that was not synced.
///
/// Every system call is recorded, and any one of them can be made to fail. Reads and writes transfer only a few bytes
/// per call.
package final class SimulatedSystem: Sendable {
  /// A fault that occurs once. Calls are numbered from 1.
  package enum Fault: Hashable, Sendable {
    /// The call with this number fails with an `errno` code.
    case call(Int, code: Int32)
    /// Before the call with this number, the system fails to write back unsynced data, and evicts it from the cache. It
    /// reports the failure only to the descriptors that are open at that time.
    case writeBack(before: Int)
  }

  /// What is lost when the machine crashes.
  package enum Loss: CaseIterable, Sendable {
    /// Everything that was not synced.
    case everything
    /// Only unsynced file contents. Directory changes survive, because a file system may write them first.
    case bytes
  }

  private let state = Mutex(State())
  private let maxChunkBytes: Int

  /// The names of the system calls so far, in order.
  package var callsMade: [String] { state.withLock { $0.callsMade } }
  /// The maximum number of descriptors that were open at the same time.
  package var peakOpen: Int { state.withLock { $0.peakOpen } }

  /// Creates a system that reads or writes at most `maxChunkBytes` per call.
  package init(_ fault: Fault? = nil, maxChunkBytes: Int = 5) {
    self.maxChunkBytes = maxChunkBytes
    state.withLock { $0.fault = fault }
  }

  /// Ends the process. What it has written stays in the system's cache.
  package func kill() {
    state.withLock {
      $0.files = [:]
      $0.lockHolders = [:]
      $0.fault = nil
    }
  }

  /// Crashes the machine. What was not synced is lost.
  package func crash(losing loss: Loss = .everything) {
    kill()
    state.withLock { state in
      for number in state.inodes.indices {
        if loss == .bytes { state.inodes[number].durableNames = state.inodes[number].names }
        state.inodes[number].isDirty = false
        state.inodes[number].evict()
      }
    }
  }

  /// The system calls with which a `FileDisk` uses this file system.
  package var calls: SystemCalls {
    var calls = SystemCalls.posix
    // These would reach the real system with a simulated descriptor.
    (calls.space, calls.makePrivate, calls.exists) = (nil, nil, nil)
    calls.makeFolder = { path throws(SystemError) in
      try self.perform("mkdir") { system throws(SystemError) in try system.makeFolder(path) }
    }
    calls.open = { name, folder, flags throws(SystemError) in
      try self.perform("open") { system throws(SystemError) in try system.open(name, folder, flags) }
    }
    calls.release = { descriptor in self.state.withLock { $0.files[descriptor] = nil } }
    calls.fileKind = { name, folder throws(SystemError) in
      try self.perform("stat") { system throws(SystemError) in system.inodes[try system.lookUp(name, folder)].kind }
    }
    calls.list = { folder throws(SystemError) in try self.list(folder) }
    calls.read = { descriptor, count, offset throws(SystemError) in
      try self.perform("read") { system throws(SystemError) in
        let bytes = system.inodes[try system.inode(descriptor)].bytes
        return Array(bytes.dropFirst(offset).prefix(min(count, self.maxChunkBytes)))
      }
    }
    calls.write = { descriptor, bytes, offset throws(SystemError) in
      try self.perform("write") { system throws(SystemError) in
        try system.write(bytes.prefix(self.maxChunkBytes), descriptor, offset)
      }
    }
    calls.size = { descriptor throws(SystemError) in
      try self.perform("size") { system throws(SystemError) in system.inodes[try system.inode(descriptor)].bytes.count }
    }
    calls.resize = { descriptor, size throws(SystemError) in
      try self.perform("truncate") { system throws(SystemError) in
        try system.modify(descriptor) { $0.bytes = Array($0.bytes.prefix(size)) }
      }
    }
    calls.sync = { descriptor throws(SystemError) in try self.sync(descriptor) }
    calls.syncDevice = nil
    calls.dropCache = { descriptor in
      self.state.withLock { system in
        if let inode = system.files[descriptor]?.inode { system.inodes[inode].evict() }
      }
    }
    calls.rename = { name, newName, folder throws(SystemError) in
      try self.perform("rename") { system throws(SystemError) in
        let inode = try system.lookUp(name, folder)
        try system.modify(folder) { directory in
          directory.names[name] = nil
          directory.names[newName] = inode
        }
      }
    }
    calls.remove = { name, folder throws(SystemError) in
      try self.perform("unlink") { system throws(SystemError) in
        _ = try system.lookUp(name, folder)
        try system.modify(folder) { $0.names[name] = nil }
      }
    }
    calls.lock = { descriptor throws(SystemError) in
      try self.perform("flock") { system throws(SystemError) in try system.lock(descriptor) }
    }
    calls.unlock = { descriptor in
      self.state.withLock { system in system.lockHolders = system.lockHolders.filter { $0.value != descriptor } }
    }
    return calls
  }

  /// Records a call and performs it, unless the fault makes it fail.
  private func perform<Result>(
    _ name: String, _ call: (inout State) throws(SystemError) -> Result
  ) throws(SystemError) -> Result {
    try state.withLock { state throws(SystemError) in
      state.recordCall(name)
      if let code = state.injectedErrorCode { throw SystemError(code) }
      return try call(&state)
    }
  }

  /// A failed sync leaves a file's unwritten bytes in the cache and marks them clean, as Linux does. A folder stays
  /// dirty, because file systems journal directory changes.
  private func sync(_ descriptor: Int32) throws(SystemError) {
    try state.withLock { state throws(SystemError) in
      state.recordCall("sync")
      let inode = try state.inode(descriptor)
      if let error = state.files[descriptor]?.error ?? state.injectedErrorCode.map(SystemError.init) {
        state.files[descriptor]?.error = nil
        if error.code != EINTR, state.inodes[inode].kind == .file { state.inodes[inode].isDirty = false }
        throw error
      }
      state.inodes[inode].writeBack()
    }
  }

  private func list(_ folder: Int32) throws(SystemError) -> SystemCalls.Listing {
    var remainingNames = try perform("opendir") { system throws(SystemError) in
      system.inodes[try system.inode(folder)].names.keys.sorted()
    }
    remainingNames += [".", ".."]
    return SystemCalls.Listing(
      next: { () throws(SystemError) in
        try self.perform("readdir") { _ throws(SystemError) in
          remainingNames.isEmpty ? nil : remainingNames.removeFirst()
        }
      },
      end: {})
  }
}

/// A file's bytes or a folder's entries, both as cached and as stored on the device.
private struct Inode {
  var kind = FileKind.file
  var bytes: [UInt8] = []
  /// A folder's entries, each with its inode number.
  var names: [String: Int] = [:]
  var durableBytes: [UInt8] = []
  var durableNames: [String: Int] = [:]
  var isDirty = false

  mutating func writeBack() {
    guard isDirty else { return }
    durableBytes = bytes
    durableNames = names
    isDirty = false
  }

  /// Drops the cached contents, unless they are dirty.
  mutating func evict() {
    guard !isDirty else { return }
    bytes = durableBytes
    names = durableNames
  }
}

private struct OpenFile {
  let inode: Int
  /// A write-back failure that the next sync reports.
  var error: SystemError?
}

private struct State {
  /// The inodes by number. Inode 0 is the parent of the server's folder.
  var inodes = [Inode(kind: .folder)]
  var files: [Int32: OpenFile] = [:]
  var lastDescriptor: Int32 = 2
  /// The descriptor that holds each locked inode's lock.
  var lockHolders: [Int: Int32] = [:]
  var callsMade: [String] = []
  var peakOpen = 0
  var fault: SimulatedSystem.Fault?
}

extension State {
  /// The error code of the current call, if the fault makes it fail.
  fileprivate var injectedErrorCode: Int32? {
    if case .call(callsMade.count, let code) = fault { code } else { nil }
  }

  /// Records a call, and injects the write-back failure if it is due.
  fileprivate mutating func recordCall(_ name: String) {
    callsMade.append(name)
    guard fault == .writeBack(before: callsMade.count) else { return }
    for number in inodes.indices where inodes[number].isDirty && inodes[number].kind == .file {
      inodes[number].isDirty = false
      inodes[number].evict()
      for (descriptor, file) in files where file.inode == number { files[descriptor]?.error = SystemError(EIO) }
    }
  }

  fileprivate func inode(_ descriptor: Int32) throws(SystemError) -> Int {
    if descriptor == AT_FDCWD { return 0 }
    guard let file = files[descriptor] else { throw SystemError(EBADF) }
    return file.inode
  }

  fileprivate func lookUp(_ name: String, _ folder: Int32) throws(SystemError) -> Int {
    if name == ".." { return 0 }
    guard let inode = inodes[try inode(folder)].names[name] else { throw SystemError(ENOENT) }
    return inode
  }

  fileprivate mutating func modify(
    _ descriptor: Int32, _ change: (inout Inode) -> Void
  ) throws(SystemError) {
    let inode = try inode(descriptor)
    change(&inodes[inode])
    inodes[inode].isDirty = true
  }

  fileprivate mutating func add(_ kind: FileKind, _ name: String, _ folder: Int32) throws(SystemError) -> Int {
    inodes.append(Inode(kind: kind))
    let inode = inodes.count - 1
    try modify(folder) { $0.names[name] = inode }
    return inode
  }

  fileprivate mutating func makeFolder(_ path: String) throws(SystemError) {
    guard inodes[0].names[path] == nil else { throw SystemError(EEXIST) }
    _ = try add(.folder, path, AT_FDCWD)
  }

  fileprivate mutating func open(_ name: String, _ folder: Int32, _ flags: Int32) throws(SystemError) -> Int32 {
    var inode: Int
    do throws(SystemError) {
      inode = try lookUp(name, folder)
    } catch {
      guard flags & O_CREAT != 0 else { throw error }
      inode = try add(.file, name, folder)
    }
    lastDescriptor += 1
    files[lastDescriptor] = OpenFile(inode: inode)
    peakOpen = max(peakOpen, files.count)
    return lastDescriptor
  }

  fileprivate mutating func write(
    _ bytes: ArraySlice<UInt8>, _ descriptor: Int32, _ offset: Int
  ) throws(SystemError) -> Int {
    try modify(descriptor) { inode in
      let end = max(inode.bytes.count, offset + bytes.count)
      inode.bytes += Array(repeating: 0, count: end - inode.bytes.count)
      inode.bytes.replaceSubrange(offset..<offset + bytes.count, with: bytes)
    }
    return bytes.count
  }

  fileprivate mutating func lock(_ descriptor: Int32) throws(SystemError) {
    let inode = try inode(descriptor)
    guard lockHolders[inode] == nil else { throw SystemError(EWOULDBLOCK) }
    lockHolders[inode] = descriptor
  }
}
