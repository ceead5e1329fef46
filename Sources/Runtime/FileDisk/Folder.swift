import Foundation
import Synchronization
import Vocabulary

/// An open folder. Files are accessed relative to its descriptor, so they always come from the folder that was locked,
/// even if its path changes.
///
/// A file counts as missing only if the lookup returns `ENOENT`. Any other error is thrown.
final class Folder: Sendable {
  let path: String
  private let calls: SystemCalls
  private let descriptor: Descriptor
  private let lastSync = Mutex(Result<Void, DiskFailure>.success(()))

  /// Opens the folder, creating it if necessary.
  init(path: String, _ calls: SystemCalls) throws(DiskFailure) {
    self.path = path
    self.calls = calls
    try attempt(to: "create the folder", path) { () throws(SystemError) in
      do throws(SystemError) {
        try calls.makeFolder(path)
      } catch {
        guard error.code == EEXIST else { throw error }
      }
    }
    descriptor = try Descriptor(opening: path, in: AT_FDCWD, path: path, O_RDONLY | O_DIRECTORY, calls)
    // Sync the parent even if the folder existed, because the process that created it may have been killed first.
    let parent = path + "/.."
    try Descriptor(opening: "..", in: descriptor.number, path: parent, O_RDONLY | O_DIRECTORY, calls).sync()
  }

  /// Whether a regular file with this name exists.
  ///
  /// - Throws: `DiskFailure` if the name refers to something else or the lookup fails.
  func hasFile(_ name: String) throws(DiskFailure) -> Bool {
    guard let kind = try kind(of: name) else { return false }
    guard kind == .file else {
      throw DiskFailure(
        "\(path)/\(name) is \(kind.rawValue), but the server needs a regular file there: move it elsewhere")
    }
    return true
  }

  /// Opens a file in the folder.
  func open(_ name: String, _ flags: Int32) throws(DiskFailure) -> Descriptor {
    try Descriptor(opening: name, in: descriptor.number, path: "\(path)/\(name)", flags, calls)
  }

  /// The names of the server's files, in unspecified order. Other files, folders, pipes, sockets and devices are
  /// ignored. For example, an `ext4` file system has a `lost+found` folder at its root.
  func fileNames() throws(DiskFailure) -> [String] {
    var names: [String] = []
    for name in try allNames() where DiskWrite.isNameOfFile(name) {
      switch try kind(of: name) {
      case .file: names.append(name)
      case .folder, .pipe, .socket, .device: continue
      case .brokenLink:
        throw DiskFailure("\(path)/\(name) is a broken symbolic link: restore its target or remove the link")
      case nil: throw DiskFailure("\(path)/\(name) disappeared: make sure that no other process changes the folder")
      }
    }
    return names
  }

  func rename(_ name: String, to other: String) throws(DiskFailure) {
    try attempt(to: "rename", "\(path)/\(name)") { () throws(SystemError) in
      try calls.rename(name, other, descriptor.number)
    }
  }

  func remove(_ name: String) throws(DiskFailure) {
    try attempt(to: "remove", "\(path)/\(name)") { () throws(SystemError) in
      try calls.remove(name, descriptor.number)
    }
  }

  /// Makes the directory entries durable. The kernel reports a failure to only one of the threads that share the
  /// descriptor, so the folder repeats it to the others.
  func sync() throws(DiskFailure) {
    try lastSync.withLock { result throws(DiskFailure) in
      try result.get()
      result = Result { () throws(DiskFailure) in try descriptor.sync() }
      try result.get()
    }
  }

  /// Makes the selected files private to their owner, and the folder too unless it is shared with other files.
  func makePrivate(where isOwn: (String) -> Bool) throws(DiskFailure) {
    let names = try allNames().filter { ![".", "..", "lost+found"].contains($0) }
    let own = names.filter { $0 == DiskWrite.lockFile || isOwn($0) }
    for name in own + (own == names ? ["."] : []) { calls.makePrivate?(name, descriptor.number) }
  }

  /// Whether a name exists and, if an open file is given, refers to that file.
  func has(_ name: String, as file: Descriptor?) -> Bool {
    calls.exists?(name, descriptor.number, file?.number) ?? true
  }

  var space: DiskSpace? { calls.space?(descriptor.number) }

  private func allNames() throws(DiskFailure) -> [String] {
    let listing = try attempt(to: "list", path) { () throws(SystemError) in try calls.list(descriptor.number) }
    defer { listing.end() }
    var names: [String] = []
    while let name = try attempt(to: "list", path, listing.next) { names.append(name) }
    return names
  }

  /// The type of the named file, or nil if it does not exist.
  private func kind(of name: String) throws(DiskFailure) -> FileKind? {
    try attempt(to: "look up", "\(path)/\(name)") { () throws(SystemError) in
      do throws(SystemError) {
        return try calls.fileKind(name, descriptor.number)
      } catch {
        guard error.code == ENOENT else { throw error }
        return nil
      }
    }
  }
}
