/// The system calls that a disk in a folder makes.
///
/// A test replaces them to make one of them fail. Each call fails with the system's error number, and none of them is
/// repeated here: what an interruption, a short read or an unsupported sync means is decided above, for all systems
/// alike.
package struct SystemCalls: Sendable {
  /// Makes a folder (`mkdir`).
  package var makeFolder: @Sendable (_ path: String) throws(SystemError) -> Void
  /// Opens a file or a folder by its name in an open folder (`openat`).
  package var open: @Sendable (_ name: String, _ folder: Int32, _ flags: Int32) throws(SystemError) -> Int32
  /// Closes a descriptor (`close`).
  package var release: @Sendable (Int32) -> Void
  /// Looks up what has a name in an open folder, without opening it (`fstatat`).
  package var look: @Sendable (_ name: String, _ folder: Int32) throws(SystemError) -> FileKind
  /// Begins to list an open folder (`fdopendir`).
  package var list: @Sendable (_ folder: Int32) throws(SystemError) -> Listing
  /// Reads up to this many bytes at an offset: at the end of the file none, before it one or more (`pread`).
  package var read: @Sendable (Int32, _ count: Int, _ offset: Int) throws(SystemError) -> [UInt8]
  /// Writes the bytes at an offset, or the first of them, and returns how many (`pwrite`).
  package var write: @Sendable (Int32, ArraySlice<UInt8>, _ offset: Int) throws(SystemError) -> Int
  /// The size of an open file (`fstat`).
  package var size: @Sendable (Int32) throws(SystemError) -> Int
  /// Sets the size of an open file (`ftruncate`).
  package var resize: @Sendable (Int32, Int) throws(SystemError) -> Void
  /// Brings the bytes of a file, or the names in a folder, to the device (`fsync`).
  package var sync: @Sendable (Int32) throws(SystemError) -> Void
  /// Brings them from the device's own memory to where they stay (`F_FULLFSYNC`). Nil where `sync` does that too.
  package var syncDevice: (@Sendable (Int32) throws(SystemError) -> Void)?
  /// Drops what the system's cache holds of a file, as far as it can (`posix_fadvise`). Nil where there is no such
  /// call.
  package var dropCache: (@Sendable (Int32) -> Void)?
  /// Gives a file another name in the same folder (`renameat`).
  package var rename: @Sendable (_ name: String, _ other: String, _ folder: Int32) throws(SystemError) -> Void
  /// Removes a file's name from a folder (`unlinkat`).
  package var remove: @Sendable (_ name: String, _ folder: Int32) throws(SystemError) -> Void
  /// Locks an open file, and fails with `EWOULDBLOCK` if it is locked (`flock`).
  package var lock: @Sendable (Int32) throws(SystemError) -> Void
  /// Unlocks it, also for a child process that holds a copy of the descriptor (`flock`).
  package var unlock: @Sendable (Int32) -> Void

  /// A folder that is being listed.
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

/// The error number of a system call.
package struct SystemError: Error, Hashable {
  package let code: Int32

  package init(_ code: Int32) {
    self.code = code
  }
}

/// What a name in a folder stands for. A symbolic link stands for what it leads to.
package enum FileKind: String, Hashable, Sendable {
  case file = "a plain file"
  case folder = "a folder"
  case pipe = "a named pipe"
  case socket = "a socket"
  case device = "a device"
  case brokenLink = "a symbolic link that leads nowhere"
}
