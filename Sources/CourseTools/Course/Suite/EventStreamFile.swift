import Console
import Foundation

/// The file that a suite writes its ledger to, held open: code under test that removes or
/// replaces it does not change what is read here.
struct EventStreamFile {
  /// More than this is not read: a ledger of honest tests is far smaller.
  private static let limit = 512 << 20

  let url: URL
  private let descriptor: Int32

  /// Makes the file, empty, in the place of one that is there.
  init(at url: URL) throws {
    self.url = url
    unlink(url.path)
    descriptor = open(url.path, O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else {
      throw CommandError.environment("cannot write \(url.path): \(String(cString: strerror(errno)))")
    }
  }

  func close() { _ = Foundation.close(descriptor) }

  /// How long it is, in bytes.
  var size: Int {
    var status = stat()
    return fstat(descriptor, &status) == 0 ? Int(status.st_size) : 0
  }

  /// The bytes from a place on, at most this many.
  func bytes(from place: Int, atMost count: Int) -> Data {
    var bytes = Data(count: min(count, max(0, size - place)))
    let read = bytes.withUnsafeMutableBytes { pread(descriptor, $0.baseAddress, $0.count, off_t(place)) }
    return bytes.prefix(max(0, read))
  }

  /// All of it, as text.
  var text: String { String(decoding: bytes(from: 0, atMost: Self.limit), as: UTF8.self) }
}
