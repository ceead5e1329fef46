import Foundation

/// Writes a server's log to a pipe or a file, whose reader must be unable to stop the server.
package enum LogOutput {
  /// Writes a line with the time, or drops it if the pipe is full. The time comes last, because scripts select the
  /// other fields by position.
  package static func print(_ line: String, to descriptor: Int32 = STDERR_FILENO) {
    var output = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
    guard poll(&output, 1, 0) != 0 else { return }
    let now = systemNanoseconds()
    let milliseconds = "\(1000 + now / 1_000_000 % 1000)".dropFirst()
    var text = "\(line) [\(utcTime(now, format: "%Y-%m-%dT%H:%M:%S")).\(milliseconds)Z]\n"
    text.withUTF8 { _ = write(descriptor, $0.baseAddress, $0.count) }
  }

  /// Ignores SIGPIPE, unless the program has a handler for it. A closed pipe would otherwise kill the process.
  static let ignoreClosedPipesOnce: Void = {
    var previous = sigaction()
    sigaction(SIGPIPE, nil, &previous)
    if signal(SIGPIPE, SIG_IGN) != nil { sigaction(SIGPIPE, &previous, nil) }
  }()
}
