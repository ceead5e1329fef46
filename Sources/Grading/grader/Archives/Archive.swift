import Foundation

/// What a submission comes in, an archive or a folder: a list of what is in it. Nothing about it is to be trusted: no
/// name, no size, no link. So nothing is unpacked to a disk, and a file's bytes are read only when they are wanted.
struct Archive {
  /// A thing in an archive, under the path that stands there.
  struct Entry {
    enum Kind: Equatable {
      case file, folder
      /// A symbolic or a hard link.
      case link
      /// A device, a pipe, a socket, or something that this kind of archive knows and others do not.
      case other
    }

    let path: String
    let kind: Kind
    /// Reads the bytes of a file, as far as the limits allow.
    let contents: () throws(Unreadable) -> [UInt8]
  }

  /// All that is in it, in the archive's own order; in a folder, in alphabetical order. What is out of sight is left
  /// out.
  let entries: [Entry]

  /// Opens an archive or a folder, or takes Swift files that were uploaded one by one for one.
  init(at url: URL, and others: [URL] = [], limits: ArchiveLimits) throws(Unreadable) {
    entries =
      switch FileStatus(of: url)?.kind {
      case .folder: try FolderReader(root: url, limits: limits).entries()
      case .file where !others.isEmpty || url.pathExtension == "swift":
        Self.entries(uploadedAt: [url] + others, limits: limits)
      case .file: try Self.entries(of: try readFile(at: url, limit: limits.archiveBytes), limits: limits)
      case .link: throw Unreadable("a symbolic link, which is never followed")
      case .other: throw Unreadable("neither a folder nor a file")
      case nil: throw Unreadable("not there")
      }
  }

  /// Files under the names that the student gave them. Canvas numbers a file that was uploaded again: `Log-1.swift`.
  private static func entries(uploadedAt urls: [URL], limits: ArchiveLimits) -> [Entry] {
    let names = urls.map { UploadName($0.lastPathComponent)?.file ?? $0.lastPathComponent }
    let usual = names.map { $0.replacing(/-\d+\.swift$/, with: ".swift") }
    return urls.indices.map { place in
      let isOnly = usual.count { $0 == usual[place] } == 1
      return Entry(path: isOnly ? usual[place] : names[place], kind: FileStatus(of: urls[place])?.kind ?? .other) {
        () throws(Unreadable) in try readFile(at: urls[place], limit: limits.fileBytes)
      }
    }
  }

  /// What is in a zip, tar or gzipped tar file. Its bytes decide which of these it is, not its name.
  static func entries(of bytes: [UInt8], limits: ArchiveLimits) throws(Unreadable) -> [Entry] {
    if ZipReader.recognizes(bytes) { return try ZipReader(bytes: bytes, limits: limits).entries() }
    if TarReader.recognizes(bytes) { return try TarReader(bytes: bytes, limits: limits).entries() }
    guard Gzip.recognizes(bytes) else {
      // Other bytes may stand before a zip archive.
      if ZipDirectory.endRecord(in: bytes) != nil { return try ZipReader(bytes: bytes, limits: limits).entries() }
      throw Unreadable("neither a folder nor a .zip, .tar, .tar.gz or .tgz archive")
    }
    let inside = try Gzip.unpack(bytes, limit: limits.allBytes)
    guard TarReader.recognizes(inside) else { throw Unreadable("gzipped, but what is in it is no tar archive") }
    return try TarReader(bytes: inside, limits: limits).entries()
  }
}

extension Archive {
  /// Whether a thing is one that systems and tools keep beside the files: `.git`, `.build`, `__MACOSX/._Log.swift`. It
  /// is passed over before anything is counted, however much of it there is.
  static func isOutOfSight(_ path: String) -> Bool {
    path.split { $0 == "/" || $0 == "\\" }.contains { name in
      name.hasPrefix(".") && name != "." && name != ".." || ["__MACOSX", "DerivedData"].contains(name)
    }
  }
}
