import Foundation

/// Writes to file descriptors.
package enum Output {
  /// Writes the whole text, retrying after partial writes.
  ///
  /// - Throws: `CommandError`, if the disk is full, or the reader has closed the pipe.
  package static func write(_ text: String, to descriptor: Int32) throws {
    var bytes = Array(text.utf8)[...]
    while !bytes.isEmpty {
      let count = bytes.withUnsafeBytes { Foundation.write(descriptor, $0.baseAddress, $0.count) }
      if count > 0 {
        bytes = bytes.dropFirst(count)
      } else if errno == EAGAIN {
        // The descriptor is non-blocking, and the terminal has not caught up yet.
        var pollRequest = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
        poll(&pollRequest, 1, 100)
      } else if errno != EINTR {
        throw CommandError.environment("cannot write the output: \(String(cString: strerror(errno)))")
      }
    }
  }

  /// Ignores SIGPIPE, so that writing to a closed pipe returns an error instead of killing the process.
  static func ignoreSIGPIPE() { signal(SIGPIPE, SIG_IGN) }
}
