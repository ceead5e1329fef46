import Console
import Foundation

/// The type of a file system entry. Symbolic links are not followed.
struct FileStatus {
  let kind: Archive.Entry.Kind

  init?(of url: URL) {
    var status = stat()
    guard lstat(url.path, &status) == 0 else { return nil }
    self.init(status)
  }

  init?(ofOpen descriptor: Int32) {
    var status = stat()
    guard fstat(descriptor, &status) == 0 else { return nil }
    self.init(status)
  }

  private init(_ status: stat) {
    kind =
      switch status.st_mode & S_IFMT {
      case S_IFREG: .file
      case S_IFDIR: .folder
      case S_IFLNK: .link
      default: .other
      }
  }
}

/// Reads a regular file. This never follows a link or blocks on a pipe, even if one has just replaced the file.
func readFile(at url: URL, limit: Int) throws(Unreadable) -> [UInt8] {
  let descriptor = open(url.path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
  guard descriptor >= 0 else { throw Unreadable("it cannot be opened (\(String(cString: strerror(errno))))") }
  let file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
  guard FileStatus(ofOpen: descriptor)?.kind == .file else { throw Unreadable("it is no longer a regular file") }
  guard let data = try? file.read(upToCount: limit + 1) ?? Data() else { throw Unreadable("reading it failed") }
  guard data.count <= limit else { throw .tooLarge(limit: limit) }
  return [UInt8](data)
}
