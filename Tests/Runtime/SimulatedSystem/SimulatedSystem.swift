import FileDisk
import Foundation
import Synchronization

/// A file system in memory with one folder, "server", that loses at a crash all that was not synced.
///
/// Everything that a disk asks of the system is counted, and any of these calls can be made to fail. Reads and writes
/// take a few bytes at a time.
package final class SimulatedSystem: Sendable {
  /// What is to go wrong, once.
  package enum Fault: Hashable, Sendable {
    /// The call of this number fails.
    case call(Int, code: Int32)
    /// Before the call of this number the system fails to write back what is not synced, and evicts it. It reports the
    /// failure to the descriptors that are open then, and to no others.
    case writeBack(before: Int)
  }

  /// What is lost when the machine crashes.
  package enum Loss: CaseIterable, Sendable {
    /// Everything that was not synced.
    case everything
    /// The bytes that were not synced. New names are there already: a file system may write them first.
    case bytes
  }

  private let state = Mutex(State())
  private let maxChunkBytes: Int

  /// The calls that were made, by name.
  package var callsMade: [String] { state.withLock { $0.made } }
  /// How many descriptors were open at the same time.
  package var peakOpen: Int { state.withLock { $0.peakOpen } }

  /// A system that reads and writes at most so many bytes in a call.
  package init(_ fault: Fault? = nil, maxChunkBytes: Int = 5) {
    self.maxChunkBytes = maxChunkBytes
    state.withLock { $0.fault = fault }
  }

  /// Ends the process. What it has written stays in the system's cache.
  package func kill() {
    state.withLock {
      $0.files = [:]
      $0.locked = [:]
      $0.fault = nil
    }
  }

  /// Crashes the machine. What was not synced is lost.
  package func crash(losing loss: Loss = .everything) {
    kill()
    state.withLock { state in
      for number in state.nodes.indices {
        if loss == .bytes { state.nodes[number].durableNames = state.nodes[number].names }
        state.nodes[number].isDirty = false
        state.nodes[number].evict()
      }
    }
  }

  /// The calls of this system.
  package var calls: SystemCalls {
    var calls = SystemCalls.posix
    calls.makeFolder = { path throws(SystemError) in
      try self.perform("mkdir") { system throws(SystemError) in try system.makeFolder(path) }
    }
    calls.open = { name, folder, flags throws(SystemError) in
      try self.perform("open") { system throws(SystemError) in try system.open(name, folder, flags) }
    }
    calls.release = { descriptor in self.state.withLock { $0.files[descriptor] = nil } }
    calls.fileKind = { name, folder throws(SystemError) in
      try self.perform("stat") { system throws(SystemError) in system.nodes[try system.find(name, folder)].kind }
    }
    calls.list = { folder throws(SystemError) in try self.list(folder) }
    calls.read = { descriptor, count, offset throws(SystemError) in
      try self.perform("read") { system throws(SystemError) in
        Array(system.nodes[try system.node(descriptor)].bytes.dropFirst(offset).prefix(min(count, self.maxChunkBytes)))
      }
    }
    calls.write = { descriptor, bytes, offset throws(SystemError) in
      try self.perform("write") { system throws(SystemError) in
        try system.write(bytes.prefix(self.maxChunkBytes), descriptor, offset)
      }
    }
    calls.size = { descriptor throws(SystemError) in
      try self.perform("size") { system throws(SystemError) in system.nodes[try system.node(descriptor)].bytes.count }
    }
    calls.resize = { descriptor, size throws(SystemError) in
      try self.perform("truncate") { system throws(SystemError) in
        try system.change(descriptor) { $0.bytes = Array($0.bytes.prefix(size)) }
      }
    }
    calls.sync = { descriptor throws(SystemError) in try self.sync(descriptor) }
    calls.syncDevice = nil
    calls.dropCache = { descriptor in
      self.state.withLock { system in
        if let node = system.files[descriptor]?.node { system.nodes[node].evict() }
      }
    }
    calls.rename = { name, other, folder throws(SystemError) in
      try self.perform("rename") { system throws(SystemError) in
        let node = try system.find(name, folder)
        try system.change(folder) { ($0.names[name], $0.names[other]) = (nil, node) }
      }
    }
    calls.remove = { name, folder throws(SystemError) in
      try self.perform("unlink") { system throws(SystemError) in
        _ = try system.find(name, folder)
        try system.change(folder) { $0.names[name] = nil }
      }
    }
    calls.lock = { descriptor throws(SystemError) in
      try self.perform("flock") { system throws(SystemError) in try system.lock(descriptor) }
    }
    calls.unlock = { descriptor in
      self.state.withLock { system in system.locked = system.locked.filter { $0.value != descriptor } }
    }
    return calls
  }

  /// Makes a call, unless it is the one that fails.
  private func perform<Result>(
    _ name: String, _ call: (inout State) throws(SystemError) -> Result
  ) throws(SystemError) -> Result {
    try state.withLock { state throws(SystemError) in
      state.begin(name)
      if let code = state.code { throw SystemError(code) }
      return try call(&state)
    }
  }

  /// A sync that fails leaves the bytes that it failed to write in the cache, where they count as written. Names stay
  /// to be written: file systems have a journal for them.
  private func sync(_ descriptor: Int32) throws(SystemError) {
    try state.withLock { state throws(SystemError) in
      state.begin("sync")
      let node = try state.node(descriptor)
      if let error = state.files[descriptor]?.error ?? state.code.map(SystemError.init) {
        state.files[descriptor]?.error = nil
        if error.code != EINTR, state.nodes[node].kind == .file { state.nodes[node].isDirty = false }
        throw error
      }
      state.nodes[node].writeBack()
    }
  }

  private func list(_ folder: Int32) throws(SystemError) -> SystemCalls.Listing {
    var rest = try perform("opendir") { s throws(SystemError) in s.nodes[try s.node(folder)].names.keys.sorted() }
    rest += [".", ".."]
    return SystemCalls.Listing(
      next: { () throws(SystemError) in
        try self.perform("readdir") { _ throws(SystemError) in rest.isEmpty ? nil : rest.removeFirst() }
      },
      end: {})
  }
}

private struct Inode {
  var kind = FileKind.file
  var bytes: [UInt8] = []
  var names: [String: Int] = [:]
  var durableBytes: [UInt8] = []
  var durableNames: [String: Int] = [:]
  var isDirty = false

  mutating func writeBack() {
    guard isDirty else { return }
    (durableBytes, durableNames, isDirty) = (bytes, names, false)
  }

  mutating func evict() {
    guard !isDirty else { return }
    (bytes, names) = (durableBytes, durableNames)
  }
}

private struct OpenFile {
  let node: Int
  var error: SystemError?
}

private struct State {
  /// The nodes by number. Node 0 is the folder around the server's folder.
  var nodes = [Inode(kind: .folder)]
  var files: [Int32: OpenFile] = [:]
  var lastDescriptor: Int32 = 2
  var locked: [Int: Int32] = [:]
  var made: [String] = []
  var peakOpen = 0
  var fault: SimulatedSystem.Fault?
}

extension State {
  /// The error that the call being made ends with, if it is the one that fails.
  fileprivate var code: Int32? {
    if case .call(made.count, let code) = fault { code } else { nil }
  }

  fileprivate mutating func begin(_ name: String) {
    made.append(name)
    guard fault == .writeBack(before: made.count) else { return }
    for number in nodes.indices where nodes[number].isDirty && nodes[number].kind == .file {
      nodes[number].isDirty = false
      nodes[number].evict()
      for (descriptor, file) in files where file.node == number { files[descriptor]?.error = SystemError(EIO) }
    }
  }

  fileprivate func node(_ descriptor: Int32) throws(SystemError) -> Int {
    if descriptor == AT_FDCWD { return 0 }
    guard let file = files[descriptor] else { throw SystemError(EBADF) }
    return file.node
  }

  fileprivate func find(_ name: String, _ folder: Int32) throws(SystemError) -> Int {
    if name == ".." { return 0 }
    guard let node = nodes[try node(folder)].names[name] else { throw SystemError(ENOENT) }
    return node
  }

  fileprivate mutating func change(
    _ descriptor: Int32, _ change: (inout Inode) -> Void
  ) throws(SystemError) {
    let node = try node(descriptor)
    change(&nodes[node])
    nodes[node].isDirty = true
  }

  fileprivate mutating func add(_ kind: FileKind, _ name: String, _ folder: Int32) throws(SystemError) -> Int {
    nodes.append(Inode(kind: kind))
    let node = nodes.count - 1
    try change(folder) { $0.names[name] = node }
    return node
  }

  fileprivate mutating func makeFolder(_ path: String) throws(SystemError) {
    guard nodes[0].names[path] == nil else { throw SystemError(EEXIST) }
    _ = try add(.folder, path, AT_FDCWD)
  }

  fileprivate mutating func open(_ name: String, _ folder: Int32, _ flags: Int32) throws(SystemError) -> Int32 {
    var node: Int
    do throws(SystemError) {
      node = try find(name, folder)
    } catch {
      guard flags & O_CREAT != 0 else { throw error }
      node = try add(.file, name, folder)
    }
    lastDescriptor += 1
    files[lastDescriptor] = OpenFile(node: node)
    peakOpen = max(peakOpen, files.count)
    return lastDescriptor
  }

  fileprivate mutating func write(
    _ bytes: ArraySlice<UInt8>, _ descriptor: Int32, _ offset: Int
  ) throws(SystemError) -> Int {
    try change(descriptor) { node in
      let end = max(node.bytes.count, offset + bytes.count)
      node.bytes += Array(repeating: 0, count: end - node.bytes.count)
      node.bytes.replaceSubrange(offset..<offset + bytes.count, with: bytes)
    }
    return bytes.count
  }

  fileprivate mutating func lock(_ descriptor: Int32) throws(SystemError) {
    let node = try node(descriptor)
    guard locked[node] == nil else { throw SystemError(EWOULDBLOCK) }
    locked[node] = descriptor
  }
}
