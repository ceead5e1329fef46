import Vocabulary

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// An open file or folder. It is closed when nothing refers to it any more.
final class Descriptor: Sendable {
  let number: Int32
  private let path: String
  private let calls: SystemCalls

  /// Opens what has this name in a folder. The path is for error messages.
  init(
    opening name: String, in folder: Int32, path: String, _ flags: Int32, _ calls: SystemCalls
  ) throws(DiskFailure) {
    self.path = path
    self.calls = calls
    number = try attempt(to: "open", path) { () throws(SystemError) in try calls.open(name, folder, flags) }
  }

  deinit { calls.release(number) }

  /// Writes all of the bytes, however often the system takes only a part of them.
  func write(_ bytes: [UInt8], at offset: Int) throws(DiskFailure) {
    var written = 0
    while written < bytes.count {
      let count = try attempt(to: "write to", path) { () throws(SystemError) in
        try calls.write(number, bytes[written...], offset + written)
      }
      guard count > 0 else { throw DiskFailure("cannot write to \(path): the system takes no more bytes") }
      written += count
    }
  }

  /// Reads from the beginning to the end, however often the system returns only a part of the bytes.
  func readAll() throws(DiskFailure) -> [UInt8] {
    let size = try size()
    var bytes: [UInt8] = []
    while true {
      let part = try attempt(to: "read", path) { () throws(SystemError) in
        try calls.read(number, 1 << 16, bytes.count)
      }
      guard !part.isEmpty else { break }
      bytes += part
    }
    guard bytes.count >= size else {
      throw DiskFailure(
        "cannot read \(path): it has \(size) bytes, and only \(bytes.count) of them can be read. Check the device.")
    }
    return bytes
  }

  /// Makes the file end after this many bytes, if it is longer.
  func cut(to length: Int) throws(DiskFailure) {
    guard try size() > length else { return }
    try attempt(to: "cut", path) { () throws(SystemError) in try calls.resize(number, length) }
  }

  /// Brings everything to the device.
  func sync() throws(DiskFailure) {
    try attempt(to: "sync", path) { () throws(SystemError) in
      guard let syncDevice = calls.syncDevice else { return try calls.sync(number) }
      do throws(SystemError) {
        try syncDevice(number)
      } catch {
        // Any other failure is one of the device, and `sync` would not see it.
        guard error.saysNotSupported else { throw error }
        try calls.sync(number)
      }
    }
  }

  /// Makes the next read come from the device, as far as the system allows it.
  func dropCache() { calls.dropCache?(number) }

  private func size() throws(DiskFailure) -> Int {
    try attempt(to: "find the size of", path) { () throws(SystemError) in try calls.size(number) }
  }
}

/// Makes a system call, and makes it again while it is interrupted. Its failure is put in words.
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
  /// The system's own words.
  package var description: String { String(cString: strerror(code)) }

  /// What a person can do about it.
  fileprivate var remedy: String {
    switch code {
    case EACCES, EPERM: "Give the server's user the right to do that."
    case ENOSPC, EDQUOT: "Make room, and start the server again."
    case EROFS: "Make the file system writable, and start the server again."
    case EMFILE, ENFILE: "Raise the limit of open files, and start the server again."
    case ENOENT, ENOTDIR, ELOOP, ENAMETOOLONG, EISDIR: "Check the path of the server's folder, and what is in it."
    default: "Check the device and its file system, and start the server again."
    }
  }

  /// Whether the file system does not know `F_FULLFSYNC`. The file systems of macOS say so in three ways: SMB and NTFS
  /// with ENOTSUP, WebDAV with EINVAL, ZFS with ENOTTY.
  fileprivate var saysNotSupported: Bool { [ENOTSUP, EINVAL, ENOTTY].contains(code) }
}
