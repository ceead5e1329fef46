import FileDisk
import Foundation
import TestTraits
import Testing
import Vocabulary

@Suite("File-backed disks", .deadline)
struct FolderTests {
  /// The description of the `DiskFailure` that `action` throws, if any.
  private func failureMessage(_ action: () throws -> Void) -> String? {
    do {
      try action()
      return nil
    } catch {
      return (error as? DiskFailure)?.description
    }
  }

  @Test("a reopened folder contains the data that was written")
  func reopened() throws {
    try withTemporaryFolder { folder in
      do {
        var disk = try FileDisk(folder: folder)
        try disk.perform(.bytes([1, 2], of: "a", at: 0))
        try disk.sync()
      }
      let actualFiles = try FileDisk(folder: folder).files()
      #expect(actualFiles == ["a": [1, 2]])
    }
  }

  @Test("only one server at a time can use a folder")
  func locked() throws {
    try withTemporaryFolder { folder in
      let first = try FileDisk(folder: folder)
      let message = failureMessage { _ = try FileDisk(folder: folder) }
      #expect(message?.contains("another process is using the folder") == true)
      #expect(first.folder == folder)
    }
  }

  @Test("an unusable folder is rejected with its path and the reason")
  func noFolder() throws {
    try withTemporaryFolder { path in
      try Data([1]).write(to: URL(filePath: path))
      let message = failureMessage { _ = try FileDisk(folder: path) }
      #expect(message?.contains(path) == true && message?.contains("Not a directory") == true)
    }
    let missingParentMessage = failureMessage { _ = try FileDisk(folder: "no/such/place/at/all") }
    #expect(missingParentMessage?.contains("cannot create the folder no/such/place/at/all") == true)
  }

  @Test("paths and reserved names are rejected as file names", arguments: ["", ".", "..", "a/b", "../a", "lock"])
  func names(name: String) throws {
    try withTemporaryFolder { folder in
      var disk = try FileDisk(folder: folder)
      let message = failureMessage { try disk.perform(.bytes([1], of: name, at: 0)) }
      #expect(message?.contains("is not a valid file name") == true)
    }
  }

  @Test("a full disk is reported, and all later operations fail")
  func full() throws {
    try withTemporaryFolder { folder in
      var calls = SystemCalls.posix
      calls.write = { _, _, _ throws(SystemError) in throw SystemError(ENOSPC) }
      var disk = try FileDisk(folder: folder, calls: calls)
      let message = failureMessage { try disk.perform(.bytes([1], of: "journal", at: 0)) }
      #expect(message?.contains("No space left") == true && message?.contains("journal") == true)
      #expect(message?.contains("Free some disk space") == true)
      #expect(failureMessage { try disk.perform(.bytes([1], of: "other", at: 0)) } == message)
      #expect(failureMessage { try disk.sync() } == message)
    }
  }

  /// Creates a directory entry of the given kind. A broken link points into the folder `outside`.
  private func createEntry(_ kind: FileKind, _ name: String, in folder: String, outside: String) throws {
    let path = folder + "/" + name
    let fileManager = FileManager.default
    switch kind {
    case .file: try Data([1]).write(to: URL(filePath: path))
    case .folder: try fileManager.createDirectory(atPath: path, withIntermediateDirectories: false)
    case .pipe: try #require(mkfifo(path, 0o644) == 0)
    case .socket:
      // A socket's path is limited to 103 bytes, so create it at a short path and move it.
      let shortPath = path.utf8.count < 104 ? path : "/tmp/raftlabs-\(UUID().uuidString.prefix(8))"
      try bindSocket(to: shortPath)
      if shortPath != path { try #require(Foundation.rename(shortPath, path) == 0) }
    case .device: try fileManager.createSymbolicLink(atPath: path, withDestinationPath: "/dev/zero")
    case .brokenLink: try fileManager.createSymbolicLink(atPath: path, withDestinationPath: outside + "/not-there")
    }
  }

  @Test(
    "directories and special files are neither read nor modified",
    arguments: [FileKind.folder, .pipe, .socket, .device])
  func otherKinds(kind: FileKind) throws {
    try withTemporaryFolder { outside in
      try withTemporaryFolder { folder in
        do {
          var disk = try FileDisk(folder: folder)
          try disk.perform(.bytes([1, 2], of: "journal", at: 0))
          try disk.sync()
        }
        try FileManager.default.createDirectory(atPath: outside, withIntermediateDirectories: false)
        try createEntry(kind, "lost+found", in: folder, outside: outside)
        try createEntry(kind, "other", in: folder, outside: outside)
        try FileManager.default.createSymbolicLink(atPath: folder + "/link", withDestinationPath: folder + "/other")
        #expect(try FileDisk(folder: folder).files() == ["journal": [1, 2]])
        for change: DiskWrite in [
          .bytes([1], of: "other", at: 0), .cut("link", to: 0), .remove("other"), .rename("link", to: "new"),
          .rename("journal", to: "other"),
        ] {
          var disk = try FileDisk(folder: folder)
          let message = failureMessage { try disk.perform(change) }
          #expect(
            message?.contains("is \(kind.rawValue), but the server needs a regular file there") == true, "\(change)")
        }
      }
    }
  }

  @Test("a symbolic link to a file is followed, and a broken link is an error")
  func links() throws {
    try withTemporaryFolder { outside in
      try withTemporaryFolder { folder in
        _ = try FileDisk(folder: folder)
        try FileManager.default.createDirectory(atPath: outside, withIntermediateDirectories: false)
        try createEntry(.brokenLink, "journal", in: folder, outside: outside)
        #expect(failureMessage { _ = try FileDisk(folder: folder) }?.contains("broken symbolic link") == true)
        try createEntry(.file, "not-there", in: outside, outside: outside)
        var disk = try FileDisk(folder: folder)
        #expect(try disk.files() == ["journal": [1]])
        try disk.perform(.bytes([2], of: "journal", at: 1))
        try disk.sync()
        #expect(try disk.files() == ["journal": [1, 2]])
      }
    }
  }

  @Test("a partial directory listing is an error")
  func listing() throws {
    try withTemporaryFolder { folder in
      do {
        var disk = try FileDisk(folder: folder)
        for name in ["a", "b", "c"] { try disk.perform(.bytes([1], of: name, at: 0)) }
        try disk.sync()
      }

      for readableEntries in 0..<6 {
        var calls = SystemCalls.posix
        calls.list = { folder throws(SystemError) in
          let listing = try SystemCalls.posix.list(folder)
          var remainingEntries = readableEntries
          return SystemCalls.Listing(
            next: { () throws(SystemError) in
              guard remainingEntries > 0 else { throw SystemError(EIO) }
              remainingEntries -= 1
              return try listing.next()
            },
            end: listing.end)
        }
        let message = failureMessage { _ = try FileDisk(folder: folder, calls: calls) }
        #expect(message?.contains("cannot list \(folder)") == true)
      }
    }
  }

  @Test("a server keeps using its folder after the folder is moved")
  func movedFolder() throws {
    try withTemporaryFolder { elsewhere in
      try withTemporaryFolder { folder in
        var disk = try FileDisk(folder: folder)
        try disk.perform(.bytes([1], of: "a", at: 0))
        try FileManager.default.moveItem(atPath: folder, toPath: elsewhere)
        try disk.perform(.bytes([2], of: "b", at: 0))
        try disk.perform(.rename("a", to: "c"))
        try disk.sync()
        #expect(try disk.files() == ["b": [2], "c": [1]])
        #expect(!FileManager.default.fileExists(atPath: folder))
      }
    }
  }
}

/// Binds a Unix domain socket to a path and closes it, which leaves the socket file behind.
private func bindSocket(to path: String) throws {
  var address = sockaddr_un()
  address.sun_family = sa_family_t(AF_UNIX)
  withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
  #if canImport(Darwin)
    let descriptor = socket(AF_UNIX, SOCK_STREAM, 0)
  #else
    let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
  #endif
  defer { close(descriptor) }
  let result = withUnsafePointer(to: &address) {
    $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
      bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
    }
  }
  try #require(result == 0)
}
