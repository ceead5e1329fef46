import Vocabulary

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// A folder that is held open, so that all of its files are found in the very folder that was locked, even if its path
/// leads elsewhere meanwhile.
///
/// What cannot be looked up is never taken to be absent: absent is what the system says is not there.
struct Folder: Sendable {
  let path: String
  private let calls: SystemCalls
  private let descriptor: Descriptor

  /// Opens the folder, which is made if it is not there.
  init(path: String, _ calls: SystemCalls) throws(DiskFailure) {
    self.path = path
    self.calls = calls
    try attempt(to: "make the folder", path) { () throws(SystemError) in
      do throws(SystemError) {
        try calls.makeFolder(path)
      } catch {
        guard error.code == EEXIST else { throw error }
      }
    }
    descriptor = try Descriptor(opening: path, in: AT_FDCWD, path: path, O_RDONLY | O_DIRECTORY, calls)
    // Also if the folder was there: the process that made it may have been killed before it came to this line.
    let parent = path + "/.."
    try Descriptor(opening: "..", in: descriptor.number, path: parent, O_RDONLY | O_DIRECTORY, calls).sync()
  }

  /// Whether there is a plain file of this name.
  ///
  /// - Throws: `DiskFailure` if the name is taken by something else, or if it cannot be looked up.
  func hasFile(_ name: String) throws(DiskFailure) -> Bool {
    guard let kind = try kind(of: name) else { return false }
    guard kind == .file else {
      throw DiskFailure("\(path)/\(name) is \(kind.rawValue), where the server keeps a file: move it elsewhere")
    }
    return true
  }

  /// Opens the file of this name.
  func open(_ name: String, _ flags: Int32) throws(DiskFailure) -> Descriptor {
    try Descriptor(opening: name, in: descriptor.number, path: "\(path)/\(name)", flags, calls)
  }

  /// The names of the server's files, in no order. Other files, folders, pipes, sockets and devices are not the
  /// server's: an `ext4` file system, for one, keeps a folder of its own at its root, `lost+found`.
  func namesOfFiles() throws(DiskFailure) -> [String] {
    var names: [String] = []
    for name in try allNames() where DiskWrite.isNameOfFile(name) {
      switch try kind(of: name) {
      case .file: names.append(name)
      case .folder, .pipe, .socket, .device: continue
      case .brokenLink:
        throw DiskFailure("\(path)/\(name) is a symbolic link that leads nowhere: mount what it leads to, or remove it")
      case nil: throw DiskFailure("\(path)/\(name) was listed, and is gone: let nothing else change the folder")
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

  /// Brings the names to the device.
  func sync() throws(DiskFailure) { try descriptor.sync() }

  private func allNames() throws(DiskFailure) -> [String] {
    let listing = try attempt(to: "list", path) { () throws(SystemError) in try calls.list(descriptor.number) }
    defer { listing.end() }
    var names: [String] = []
    while let name = try attempt(to: "list", path, listing.next) { names.append(name) }
    return names
  }

  /// What has this name, or nil if nothing has.
  private func kind(of name: String) throws(DiskFailure) -> FileKind? {
    try attempt(to: "look up", "\(path)/\(name)") { () throws(SystemError) in
      do throws(SystemError) {
        return try calls.look(name, descriptor.number)
      } catch {
        guard error.code == ENOENT else { throw error }
        return nil
      }
    }
  }
}
