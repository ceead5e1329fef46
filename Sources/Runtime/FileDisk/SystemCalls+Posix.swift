import Foundation

extension SystemCalls {
  /// The real system calls.
  package static let posix = SystemCalls(
    makeFolder: { path throws(SystemError) in try check(mkdir(path, 0o700)) },
    open: { name, folder, flags throws(SystemError) in try check(openat(folder, name, flags | O_CLOEXEC, 0o600)) },
    release: { number in _ = close(number) },
    fileKind: kind(of:in:),
    list: listing(of:),
    read: { number, count, offset throws(SystemError) in
      var error: SystemError?
      let bytes = [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
        filled = pread(number, buffer.baseAddress, count, off_t(offset))
        if filled < 0 {
          error = SystemError(errno)
          filled = 0
        }
      }
      if let error { throw error }
      return bytes
    },
    write: { number, bytes, offset throws(SystemError) in
      try check(bytes.withUnsafeBytes { pwrite(number, $0.baseAddress, $0.count, off_t(offset)) })
    },
    size: { number throws(SystemError) in
      var status = stat()
      try check(fstat(number, &status))
      return Int(status.st_size)
    },
    resize: { number, size throws(SystemError) in try check(ftruncate(number, off_t(size))) },
    sync: { number throws(SystemError) in try check(fsync(number)) },
    syncDevice: syncDeviceIfSeparate,
    dropCache: dropCacheIfPossible,
    isLastReference: isLastReferenceIfKnown,
    space: { number in
      var status = statvfs()
      guard fstatvfs(number, &status) == 0, status.f_blocks > 0 else { return nil }
      let bytes = [status.f_blocks, status.f_bavail].map { Int(min(Double($0) * Double(status.f_frsize), 0x1p60)) }
      return DiskSpace(capacity: bytes[0], free: bytes[1])
    },
    makePrivate: { name, folder in
      var status = stat()
      if fstatat(folder, name, &status, 0) == 0 { _ = fchmodat(folder, name, status.st_mode & 0o7700, 0) }
    },
    exists: { name, folder, number in
      guard let number else { return faccessat(folder, name, F_OK, 0) == 0 || errno != ENOENT }
      var (open, named) = (stat(), stat())
      return fstat(number, &open) == 0 && fstatat(folder, name, &named, 0) == 0 && open.st_ino == named.st_ino
    },
    rename: { name, other, folder throws(SystemError) in try check(renameat(folder, name, folder, other)) },
    remove: { name, folder throws(SystemError) in try check(unlinkat(folder, name, 0)) },
    lock: { number throws(SystemError) in try check(flock(number, LOCK_EX | LOCK_NB)) },
    unlock: { number in _ = flock(number, LOCK_UN) })
}

/// Returns a call's result, or throws `errno` if the result is negative.
@discardableResult
private func check<Result: SignedInteger>(_ result: Result) throws(SystemError) -> Result {
  guard result >= 0 else { throw SystemError(errno) }
  return result
}

#if canImport(Darwin)
  private let syncDeviceIfSeparate: (@Sendable (Int32) throws(SystemError) -> Void)? = { number throws(SystemError) in
    try check(fcntl(number, F_FULLFSYNC))
  }
  private let dropCacheIfPossible: (@Sendable (Int32) -> Void)? = nil
  private let isLastReferenceIfKnown: (@Sendable (Int32) -> Bool)? = nil
#else
  private let syncDeviceIfSeparate: (@Sendable (Int32) throws(SystemError) -> Void)? = nil
  private let dropCacheIfPossible: (@Sendable (Int32) -> Void)? = { number in
    _ = posix_fadvise(number, 0, 0, POSIX_FADV_DONTNEED)
  }
  private let isLastReferenceIfKnown: (@Sendable (Int32) -> Bool)? = { number in
    // Linux grants a write lease only if no one else has the file open. Swift does not import F_SETLEASE.
    let setLease: Int32 = 1024
    var status = stat()
    return fstat(number, &status) == 0 && status.st_nlink == 0 && fcntl(number, setLease, F_WRLCK) == 0
      && fcntl(number, setLease, F_UNLCK) == 0
  }
#endif

@Sendable
private func kind(of name: String, in folder: Int32) throws(SystemError) -> FileKind {
  var status = stat()
  try check(fstatat(folder, name, &status, AT_SYMLINK_NOFOLLOW))
  if status.st_mode & S_IFMT == S_IFLNK, fstatat(folder, name, &status, 0) != 0 {
    guard errno == ENOENT else { throw SystemError(errno) }
    return .brokenLink
  }
  return switch status.st_mode & S_IFMT {
  case S_IFREG: .file
  case S_IFDIR: .folder
  case S_IFIFO: .pipe
  case S_IFSOCK: .socket
  default: .device
  }
}

@Sendable
private func listing(of folder: Int32) throws(SystemError) -> SystemCalls.Listing {
  // A directory stream closes its descriptor and changes its offset, so it needs a descriptor of its own.
  let number = try check(openat(folder, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC))
  guard let entries = fdopendir(number) else {
    let error = SystemError(errno)
    close(number)
    throw error
  }
  return SystemCalls.Listing(
    next: { () throws(SystemError) in
      // `readdir` returns nil both at the end and on an error. Only `errno` distinguishes the two.
      errno = 0
      guard let entry = readdir(entries) else {
        guard errno == 0 else { throw SystemError(errno) }
        return nil
      }
      return withUnsafePointer(to: &entry.pointee.d_name) {
        $0.withMemoryRebound(to: CChar.self, capacity: Int(NAME_MAX) + 1) { String(cString: $0) }
      }
    },
    end: { closedir(entries) })
}
