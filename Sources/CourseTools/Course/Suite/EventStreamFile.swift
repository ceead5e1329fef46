import Console
import Foundation

/// The file to which a test process writes its events. It is kept open, so code under test cannot change what is read
/// by deleting or replacing the file.
struct EventStreamFile {
  /// The maximum number of bytes to read. A legitimate event stream is far smaller.
  private static let maxBytes = 512 << 20

  let url: URL
  private let descriptor: Int32

  /// Creates an empty file, replacing any existing one.
  init(at url: URL) throws {
    self.url = url
    unlink(url.path)
    descriptor = open(url.path, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else {
      throw CommandError.environment("cannot write \(url.path): \(String(cString: strerror(errno)))")
    }
  }

  func close() { _ = Foundation.close(descriptor) }

  /// The file's size, in bytes.
  var size: Int {
    var status = stat()
    return fstat(descriptor, &status) == 0 ? Int(status.st_size) : 0
  }

  /// Reads at most `count` bytes at an offset.
  func bytes(from offset: Int, atMost count: Int) -> Data {
    var bytes = Data(count: min(count, max(0, size - offset)))
    let read = bytes.withUnsafeMutableBytes { pread(descriptor, $0.baseAddress, $0.count, off_t(offset)) }
    return bytes.prefix(max(0, read))
  }

  /// The file's contents.
  var text: String { String(decoding: bytes(from: 0, atMost: Self.maxBytes), as: UTF8.self) }
}
