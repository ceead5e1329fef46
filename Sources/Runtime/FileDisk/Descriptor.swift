import Foundation
import Vocabulary

/// An open file or folder. It is closed when it is deallocated.
final class Descriptor: Sendable {
  let number: Int32
  private let path: String
  private let calls: SystemCalls

  /// Opens `name` relative to a folder. `path` is used only in error messages.
  init(
    opening name: String, in folder: Int32, path: String, _ flags: Int32, _ calls: SystemCalls
  ) throws(DiskFailure) {
    self.path = path
    self.calls = calls
    number = try attempt(to: "open", path) { () throws(SystemError) in try calls.open(name, folder, flags) }
  }

  deinit { calls.release(number) }

  /// Writes all of the bytes, continuing after short writes.
  func write(_ bytes: [UInt8], at offset: Int) throws(DiskFailure) {
    var written = 0
    while written < bytes.count {
      let count = try attempt(to: "write to", path) { () throws(SystemError) in
        try calls.write(number, bytes[written...], offset + written)
      }
      guard count > 0 else { throw DiskFailure("cannot write to \(path): the write made no progress") }
      written += count
    }
  }

  /// Reads the whole file, continuing after short reads.
  func readAll() throws(DiskFailure) -> [UInt8] {
    let size = try size()
    var bytes: [UInt8] = []
    bytes.reserveCapacity(size)
    while true {
      let part = try attempt(to: "read", path) { () throws(SystemError) in
        try calls.read(number, 1 << 16, bytes.count)
      }
      guard !part.isEmpty else { break }
      bytes += part
    }
    guard bytes.count >= size else {
      throw DiskFailure(
        "cannot read \(path): its size is \(size) bytes, but only \(bytes.count) could be read. Check the device.")
    }
    return bytes
  }

  /// Truncates the file to `length` bytes, if it is longer.
  func truncate(to length: Int) throws(DiskFailure) {
    guard try size() > length else { return }
    try attempt(to: "truncate", path) { () throws(SystemError) in try calls.resize(number, length) }
  }

  /// Frees most of a deleted file in small steps, unless a hard link or a reader, such as a backup, still needs it.
  func shrinkIfUnused() throws(DiskFailure) {
    guard calls.isLastReference?(number) == true else { return }
    let step = 1 << 22
    for length in stride(from: try size() - step, to: 0, by: -step) {
      try truncate(to: length)
      try sync()
    }
  }

  /// Flushes the file to stable storage.
  func sync() throws(DiskFailure) {
    try attempt(to: "sync", path) { () throws(SystemError) in
      guard let syncDevice = calls.syncDevice else { return try calls.sync(number) }
      do throws(SystemError) {
        try syncDevice(number)
      } catch {
        // Any other error comes from the device, and falling back to `sync` would hide it.
        guard error.isNotSupported else { throw error }
        try calls.sync(number)
      }
    }
  }

  /// Evicts the file from the page cache where possible, so that the next read comes from the device.
  func dropCache() { calls.dropCache?(number) }

  private func size() throws(DiskFailure) -> Int {
    try attempt(to: "get the size of", path) { () throws(SystemError) in try calls.size(number) }
  }
}

/// Makes a system call, retrying on `EINTR`, and converts any other error into a `DiskFailure`.
@discardableResult
func attempt<Result>(
  to action: String, _ path: String, _ call: () throws(SystemError) -> Result
) throws(DiskFailure) -> Result {
  while true {
    do throws(SystemError) {
      return try call()
    } catch {
      guard error.code == EINTR else { throw DiskFailure("cannot \(action) \(path): \(error). \(error.remedy)") }
    }
  }
}

extension SystemError: CustomStringConvertible {
  /// The message from `strerror`.
  package var description: String { String(cString: strerror(code)) }

  /// Advice for the operator.
  fileprivate var remedy: String {
    switch code {
    case EACCES, EPERM: "Check the permissions of the user that runs the server."
    case ENOSPC, EDQUOT: "Free some disk space and restart the server."
    case EROFS: "Make the file system writable and restart the server."
    case EMFILE, ENFILE: "Raise the open file limit and restart the server."
    case ENOENT, ENOTDIR, ELOOP, ENAMETOOLONG, EISDIR: "Check the path and contents of the data folder."
    default: "Check the device and its file system, then restart the server."
    }
  }

  /// Whether the error means that the file system does not support `F_FULLFSYNC`. On macOS, SMB and NTFS return
  /// ENOTSUP, WebDAV returns EINVAL, and ZFS returns ENOTTY.
  fileprivate var isNotSupported: Bool { [ENOTSUP, EINVAL, ENOTTY].contains(code) }
}
