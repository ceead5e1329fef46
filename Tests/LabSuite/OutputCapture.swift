// The C library's `stdout` has no concurrency annotations.
@preconcurrency import Foundation
import SuiteProtocol
import Synchronization

/// Captures the output of the code under test for the report of the current run.
///
/// During a run, standard output is redirected to a file. This requires tests to run serially, as they do under `lab`.
package enum OutputCapture {
  /// The number of trailing lines to show.
  private static let maxLines = 12
  /// The number of trailing bytes to keep.
  private static let maxBytes = 8192

  /// Whether standard output is line-buffered. It must be, or a line could be lost when the next statement traps.
  private static let isLineBuffered = setvbuf(stdout, nil, _IOLBF, 0) == 0

  /// The capture file of the current run, and the number of bytes that `takeLines` has returned.
  private static let current = Mutex<(file: Int32, taken: off_t)?>(nil)

  /// Returns the lines that the current run has printed since the last call. An unfinished line is ended first.
  static func takeLines() -> [String] {
    current.withLock { current in
      guard let (file, taken) = current, fflush(stdout) == 0 else { return [] }
      let size = lseek(file, 0, SEEK_END)
      guard size > taken else { return [] }
      var bytes = [UInt8](repeating: 0, count: Int(size - taken))
      guard pread(file, &bytes, bytes.count, taken) == bytes.count else { return [] }
      let newline = UInt8(ascii: "\n")
      let addedBytes = bytes.last == newline ? 0 : write(file, "\n", 1)
      current?.taken = size + off_t(addedBytes)
      return bytes.split(separator: newline).map { String(decoding: $0, as: UTF8.self) }
    }
  }

  /// Runs `body` and returns its result and the last lines that it printed.
  static func collect<Result>(_ body: () throws -> Result) rethrows -> (result: Result, printed: String) {
    guard EventStream.isEnabled, isLineBuffered, let file = makeFile() else { return (try body(), "") }
    current.withLock { $0 = (file, 0) }
    defer {
      current.withLock { $0 = nil }
      close(file)
    }
    fflush(nil)
    let savedStdout = dup(1)
    dup2(file, 1)
    func restore() {
      fflush(nil)
      dup2(savedStdout, 1)
      close(savedStdout)
    }
    do {
      let result = try body()
      restore()
      return (result, tail(of: file))
    } catch {
      restore()
      throw error
    }
  }

  /// Runs `body` and discards its output.
  package static func discard<Result>(_ body: () throws -> Result) rethrows -> Result {
    fflush(nil)
    let savedStdout = dup(1)
    let devNull = open("/dev/null", O_WRONLY)
    dup2(devNull, 1)
    defer {
      fflush(nil)
      dup2(savedStdout, 1)
      close(savedStdout)
      close(devNull)
    }
    return try body()
  }

  /// Opens the capture file. With tracing, `lab` reads the file if the process crashes. Otherwise the file is unlinked.
  private static func makeFile() -> Int32? {
    let folder = FileManager.default.temporaryDirectory.path
    let path = SuiteOptions.current.trace.map { $0 + ".printed" } ?? "\(folder)/printed-\(getpid())"
    let file = open(path, O_RDWR | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0o600)
    if SuiteOptions.current.trace == nil { unlink(path) }
    return file < 0 ? nil : file
  }

  /// Copies the file to standard output and returns its last lines.
  private static func tail(of file: Int32) -> String {
    var bytes = [UInt8](repeating: 0, count: maxBytes)
    var text: [UInt8] = []
    var offset: off_t = 0
    while case let count = pread(file, &bytes, maxBytes, offset), count > 0 {
      write(1, bytes, count)
      text = Array((text + bytes[..<count]).suffix(maxBytes))
      offset += off_t(count)
    }
    let lines = String(decoding: text, as: UTF8.self).split(separator: "\n")
    let isTruncated = lines.count > maxLines || offset > off_t(maxBytes)
    return ((isTruncated ? ["…"] : []) + lines.suffix(maxLines)).joined(separator: "\n")
  }
}
