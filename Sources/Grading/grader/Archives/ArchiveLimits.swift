import Console

/// Size limits for a submitted archive or folder. The defaults are far above what the labs need, and far below what
/// would harm the machine.
struct ArchiveLimits: Equatable {
  /// The size of the archive file, in bytes. It leaves room for build products, which no other limit counts.
  var archiveBytes = 512 << 20
  /// The number of files, folders and links.
  var entries = 20_000
  /// The size of a file that is graded, in bytes.
  var fileBytes = 1 << 20
  /// The total unpacked size, in bytes.
  var totalBytes = 64 << 20
  /// The length of a path, in bytes of UTF-8.
  var pathBytes = 512
}

extension ArchiveLimits {
  /// Creates limits with this total unpacked size. Above the default size, the other limits grow in proportion.
  init(mebibytes: Int) {
    let factor = max(1, (mebibytes << 20) / totalBytes)
    totalBytes = mebibytes << 20
    archiveBytes *= factor
    entries *= factor
    fileBytes *= factor
    pathBytes *= factor
  }

  /// Refuses a path that is too long.
  func check(path: String) throws(Unreadable) {
    guard path.utf8.count <= pathBytes else {
      throw Unreadable("it contains a path longer than \(counted(pathBytes, "byte"))")
    }
  }

  /// Refuses an archive with so many entries that even skipping them would be slow.
  func check(listed count: Int) throws(Unreadable) {
    if count > 200_000 { try check(entries: count) }
  }

  /// Refuses an archive with too many entries.
  func check(entries count: Int) throws(Unreadable) {
    guard count <= entries else { throw Unreadable("it contains more than \(entries) files and folders") }
  }
}
