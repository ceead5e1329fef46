/// The system calls that `FileDisk` uses. Tests replace them to inject failures.
///
/// Each call throws the system's error number and is never retried at this level. The callers handle interruptions,
/// short reads and unsupported syncs in the same way on all platforms.
package struct SystemCalls: Sendable {
  /// Creates a folder (`mkdir`).
  package var makeFolder: @Sendable (_ path: String) throws(SystemError) -> Void
  /// Opens a file or a folder by its name in an open folder (`openat`).
  package var open: @Sendable (_ name: String, _ folder: Int32, _ flags: Int32) throws(SystemError) -> Int32
  /// Closes a descriptor (`close`).
  package var release: @Sendable (Int32) -> Void
  /// Returns the type of a file in an open folder, without opening the file (`fstatat`).
  package var fileKind: @Sendable (_ name: String, _ folder: Int32) throws(SystemError) -> FileKind
  /// Starts listing an open folder (`fdopendir`).
  package var list: @Sendable (_ folder: Int32) throws(SystemError) -> Listing
  /// Reads up to `count` bytes at an offset. The result is empty only at the end of the file (`pread`).
  package var read: @Sendable (Int32, _ count: Int, _ offset: Int) throws(SystemError) -> [UInt8]
  /// Writes some or all of the bytes at an offset, and returns the number written (`pwrite`).
  package var write: @Sendable (Int32, ArraySlice<UInt8>, _ offset: Int) throws(SystemError) -> Int
  /// The size of an open file (`fstat`).
  package var size: @Sendable (Int32) throws(SystemError) -> Int
  /// Sets the size of an open file (`ftruncate`).
  package var resize: @Sendable (Int32, Int) throws(SystemError) -> Void
  /// Flushes a file's data or a folder's entries to the device (`fsync`).
  package var sync: @Sendable (Int32) throws(SystemError) -> Void
  /// Also flushes the device's write cache (`F_FULLFSYNC`). Nil on systems where `sync` already does so.
  package var syncDevice: (@Sendable (Int32) throws(SystemError) -> Void)?
  /// Evicts a file from the page cache where possible (`posix_fadvise`). Nil on systems without that call.
  package var dropCache: (@Sendable (Int32) -> Void)?
  /// Whether a file has no name and no other descriptor (`fstat`, `F_SETLEASE`). Nil on systems that cannot tell.
  package var isLastReference: (@Sendable (Int32) -> Bool)?
  /// The size and the free space of an open file's file system, or nil if they are unknown (`fstatvfs`).
  package var space: (@Sendable (Int32) -> DiskSpace?)?
  /// Leaves permissions to a file's owner only, if this process may change them (`fchmodat`).
  package var makePrivate: (@Sendable (_ name: String, _ folder: Int32) -> Void)?
  /// Whether a name exists in an open folder (`faccessat`), or still refers to an open file (`fstat`, `fstatat`).
  package var exists: (@Sendable (_ name: String, _ folder: Int32, _ file: Int32?) -> Bool)?
  /// Renames a file within a folder (`renameat`).
  package var rename: @Sendable (_ name: String, _ other: String, _ folder: Int32) throws(SystemError) -> Void
  /// Removes a file's name from a folder (`unlinkat`).
  package var remove: @Sendable (_ name: String, _ folder: Int32) throws(SystemError) -> Void
  /// Locks an open file, and fails with `EWOULDBLOCK` if it is locked (`flock`).
  package var lock: @Sendable (Int32) throws(SystemError) -> Void
  /// Unlocks a file, even if a child process has a copy of the descriptor (`flock`).
  package var unlock: @Sendable (Int32) -> Void

  /// An open directory stream.
  package struct Listing {
    /// The next name, or nil at the end (`readdir`).
    package var next: () throws(SystemError) -> String?
    /// Ends the listing (`closedir`).
    package var end: () -> Void

    package init(next: @escaping () throws(SystemError) -> String?, end: @escaping () -> Void) {
      self.next = next
      self.end = end
    }
  }
}

/// The size of a file system and the space that an ordinary user can still write, in bytes.
package struct DiskSpace: Sendable {
  package let capacity: Int
  package let free: Int
}

/// The error number of a system call.
package struct SystemError: Error, Hashable {
  package let code: Int32

  package init(_ code: Int32) {
    self.code = code
  }
}

/// The type of a directory entry. Symbolic links are followed.
package enum FileKind: String, Hashable, Sendable {
  case file = "a regular file"
  case folder = "a folder"
  case pipe = "a named pipe"
  case socket = "a socket"
  case device = "a device"
  case brokenLink = "a broken symbolic link"
}
