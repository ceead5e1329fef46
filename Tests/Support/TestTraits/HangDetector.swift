import Foundation
import Synchronization

/// Terminates the process if tests are running, but none has started or finished for too long.
///
/// A test's own duration says little, because concurrent tests spend most of it waiting for a thread.
package final class HangDetector: Sendable {
  package static let shared = HangDetector()

  /// The running tests, and the time since that set last changed.
  package struct State {
    package var running: [UUID: (name: String, seconds: Int)] = [:] { didSet { idleSeconds = 0 } }
    private var idleSeconds = 0

    package init() {}

    /// Counts one second, and returns a report if all running tests have exceeded their limits.
    package mutating func tick() -> String? {
      idleSeconds += 1
      guard let limit = running.values.map(\.seconds).max(), idleSeconds > limit else { return nil }
      let names = Set(running.values.map { "  \($0.name)\n" }).sorted().joined()
      return "error: no test has finished for \(limit) s. These tests hang, or wait for one that does:\n\(names)"
    }
  }

  private let state = Mutex(State())

  private init() {
    // Unlike a clock, the ticks stop while the process is suspended, for example in a debugger.
    Thread.detachNewThread { [self] in
      while true {
        Thread.sleep(forTimeInterval: 1)
        if let report = state.withLock({ $0.tick() }) { Self.terminate(report) }
      }
    }
  }

  package func watch(_ name: String, seconds: Int, _ body: @Sendable () async throws -> Void) async rethrows {
    let id = UUID()
    state.withLock { $0.running[id] = (name, seconds) }
    defer { state.withLock { $0.running[id] = nil } }
    try await body()
  }

  private static func terminate(_ report: String) -> Never {
    FileHandle.standardError.write(Data(report.utf8))
    // `swift test` waits for every process that has inherited its output.
    for process in descendants(of: getpid()) { kill(process, SIGKILL) }
    _exit(124)
  }

  /// Finds nothing on systems without `/proc`.
  private static func descendants(of process: pid_t) -> [pid_t] {
    let files = FileManager.default
    let threads = (try? files.contentsOfDirectory(atPath: "/proc/\(process)/task")) ?? []
    let lists = threads.compactMap { files.contents(atPath: "/proc/\(process)/task/\($0)/children") }
    let children = String(decoding: lists.joined(), as: UTF8.self).split(separator: " ").compactMap { pid_t($0) }
    return children + children.flatMap(descendants)
  }
}
