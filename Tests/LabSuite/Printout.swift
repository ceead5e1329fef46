// The C library's `stdout` is older than Swift's rules for threads.
@preconcurrency import Foundation
import SuiteProtocol

/// What the code under test prints stands in the report of the run in which it was printed.
///
/// During a run, output goes to a file of its own, and afterwards to where it went before. That needs tests that run
/// one at a time, as `lab` runs them.
enum Printout {
  /// So many lines are shown, the last ones.
  private static let lines = 12
  /// So much of the output is read, in bytes.
  private static let length = 8192

  /// Whether each line is written as soon as it ends: it must not be lost if the next statement traps.
  private static let isWrittenAtOnce = setvbuf(stdout, nil, _IOLBF, 0) == 0

  /// Runs a body, and returns the end of what it printed.
  static func collect<Result>(_ body: () throws -> Result) rethrows -> (result: Result, printed: String) {
    guard SuiteOptions.current.ledger != nil, isWrittenAtOnce, let file = makeFile() else { return (try body(), "") }
    defer { close(file) }
    fflush(nil)
    let former = dup(1)
    dup2(file, 1)
    func restore() {
      fflush(nil)
      dup2(former, 1)
      close(former)
    }
    do {
      let result = try body()
      restore()
      return (result, end(of: file))
    } catch {
      restore()
      throw error
    }
  }

  /// Runs a body whose output is of no interest.
  static func discard<Result>(_ body: () -> Result) -> Result {
    fflush(nil)
    let (former, nowhere) = (dup(1), open("/dev/null", O_WRONLY))
    dup2(nowhere, 1)
    defer {
      fflush(nil)
      dup2(former, 1)
      close(former)
      close(nowhere)
    }
    return body()
  }

  /// A file that `lab` reads if the process ends, or one without a name.
  private static func makeFile() -> Int32? {
    let folder = FileManager.default.temporaryDirectory.path
    let path = SuiteOptions.current.trace.map { $0 + ".printed" } ?? "\(folder)/printed-\(getpid())"
    let file = open(path, O_RDWR | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0o600)
    if SuiteOptions.current.trace == nil { unlink(path) }
    return file < 0 ? nil : file
  }

  /// The last lines of a file. All of it goes to where output went before.
  private static func end(of file: Int32) -> String {
    var bytes = [UInt8](repeating: 0, count: length)
    var text: [UInt8] = []
    var place: off_t = 0
    while case let count = pread(file, &bytes, length, place), count > 0 {
      write(1, bytes, count)
      text = Array((text + bytes[..<count]).suffix(length))
      place += off_t(count)
    }
    let all = String(decoding: text, as: UTF8.self).split(separator: "\n")
    let isCut = all.count > lines || place > off_t(length)
    return ((isCut ? ["…"] : []) + all.suffix(lines)).joined(separator: "\n")
  }
}
