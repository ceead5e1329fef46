import Console

/// The largest archive or folder that is accepted. The defaults are far above the needs of the labs, and far below what
/// would harm the machine.
struct ArchiveLimits: Equatable {
  /// The size of the archive's file, in bytes. It has room for build products, which no other limit counts.
  var archiveBytes = 512 << 20
  /// The number of files, folders and links in it.
  var entries = 20_000
  /// The size of a file that is graded, in bytes.
  var fileBytes = 1 << 20
  /// The size of all that is unpacked, in bytes.
  var allBytes = 64 << 20
  /// The length of a path, in bytes of UTF-8.
  var pathBytes = 512
}

extension ArchiveLimits {
  /// Limits under which this much can be unpacked. Above the usual size all other limits grow with it.
  init(mebibytes: Int) {
    let factor = max(1, (mebibytes << 20) / allBytes)
    allBytes = mebibytes << 20
    archiveBytes *= factor
    entries *= factor
    fileBytes *= factor
    pathBytes *= factor
  }

  /// Refuses a path that is too long.
  func accept(path: String) throws(Unreadable) {
    guard path.utf8.count <= pathBytes else {
      throw Unreadable("a path in it is longer than \(counted(pathBytes, "byte"))")
    }
  }

  /// Refuses an archive with so many entries that even to pass over them takes long.
  func accept(listed count: Int) throws(Unreadable) {
    if count > 200_000 { try accept(entries: count) }
  }

  /// Refuses an archive with too many entries.
  func accept(entries count: Int) throws(Unreadable) {
    guard count <= entries else { throw Unreadable("more than \(entries) files and folders are in it") }
  }
}
