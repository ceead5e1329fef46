import Console
import Foundation

/// The list of entries in a submitted archive or folder. Names, sizes and links are all untrusted, so nothing is
/// unpacked to disk, and a file's contents are read only on demand.
struct Archive {
  /// An entry, with the path that the archive gives it.
  struct Entry {
    enum Kind: Equatable {
      case file, folder
      /// A symbolic or a hard link.
      case link
      /// A device, pipe or socket, or an entry type that is specific to the archive format.
      case other
    }

    let path: String
    let kind: Kind
    /// Reads the file's contents, within the limits.
    let contents: () throws(Unreadable) -> [UInt8]
  }

  /// The entries in archive order, or in alphabetical order for a folder. Hidden files are omitted.
  let entries: [Entry]

  /// Opens an archive or a folder, or treats individually uploaded Swift files as one archive.
  init(at url: URL, and others: [URL] = [], limits: ArchiveLimits) throws(Unreadable) {
    entries =
      switch FileStatus(of: url)?.kind {
      case .folder: try FolderReader(root: url, limits: limits).entries()
      case .file where !others.isEmpty || url.pathExtension == "swift":
        Self.entries(uploadedAt: [url] + others, limits: limits)
      case .file: try Self.entries(of: try readFile(at: url, limit: limits.archiveBytes), limits: limits)
      case .link: throw Unreadable("it is a symbolic link, and links are never followed")
      case .other: throw Unreadable("it is neither a folder nor a regular file")
      case nil: throw Unreadable("it does not exist")
      }
  }

  /// Lists uploaded files under their original names. Canvas numbers a file that is uploaded again: `Log-1.swift`.
  private static func entries(uploadedAt urls: [URL], limits: ArchiveLimits) -> [Entry] {
    let names = urls.map { UploadName($0.lastPathComponent)?.file ?? $0.lastPathComponent }
    let unnumbered = names.map { $0.replacing(/-\d+\.swift$/, with: ".swift") }
    return urls.indices.map { index in
      let isUnique = unnumbered.count { $0 == unnumbered[index] } == 1
      return Entry(path: isUnique ? unnumbered[index] : names[index], kind: FileStatus(of: urls[index])?.kind ?? .other)
      {
        () throws(Unreadable) in try readFile(at: urls[index], limit: limits.fileBytes)
      }
    }
  }

  /// Lists a zip, tar or gzipped tar file. The format is detected from the contents, not from the name.
  static func entries(of bytes: [UInt8], limits: ArchiveLimits) throws(Unreadable) -> [Entry] {
    if ZipReader.recognizes(bytes) { return try ZipReader(bytes: bytes, limits: limits).entries() }
    if TarReader.recognizes(bytes) { return try TarReader(bytes: bytes, limits: limits).entries() }
    guard Gzip.recognizes(bytes) else {
      // A zip archive may be preceded by other data.
      if ZipDirectory.endRecord(in: bytes) != nil { return try ZipReader(bytes: bytes, limits: limits).entries() }
      throw Unreadable("it is neither a folder nor a .zip, .tar, .tar.gz or .tgz archive")
    }
    let decompressed = try Gzip.decompress(bytes, limit: limits.totalBytes)
    guard TarReader.recognizes(decompressed) else {
      throw Unreadable("it is gzipped, but does not contain a tar archive")
    }
    return try TarReader(bytes: decompressed, limits: limits).entries()
  }
}

extension Archive {
  /// Whether a path belongs to the system or to a tool, such as `.git`, `.build` or `__MACOSX/._Log.swift`. Such
  /// entries are skipped, and do not count toward the limits.
  static func isHidden(_ path: String) -> Bool {
    path.split { $0 == "/" || $0 == "\\" }.contains { name in
      name.hasPrefix(".") && name != "." && name != ".." || ["__MACOSX", "DerivedData"].contains(name)
    }
  }
}
