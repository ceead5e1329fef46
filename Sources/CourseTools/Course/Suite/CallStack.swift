import Console
import Foundation

/// The backtrace that the Swift runtime printed for a crash, innermost frame first.
package struct CallStack: Equatable {
  package struct StackFrame: Equatable {
    /// The function with its labels, as in `Log.receive(_:into:)`.
    package let function: String
    /// The file, by its path in the package.
    package let path: String
    package let line: Int

    package init(function: String, path: String, line: Int) {
      self.function = function
      self.path = path
      self.line = line
    }

    /// The location in the `path:line` format that editors and terminals recognize.
    package var location: String { "\(path):\(line)" }

    fileprivate var isInTest: Bool {
      path.prefixMatch(of: /Tests\/(\d+-|SafetyScenarios\/|LabSuite\/Scenarios\+)/) != nil
    }
  }

  /// The frames that are in files of the package.
  package let frames: [StackFrame]

  package init(_ frames: [StackFrame] = []) { self.frames = frames }

  /// Parses the backtrace in a process's output. It is empty if the process did not crash.
  ///
  ///     3 [ra] 0x00005587c69e2049 Log.receive(_:) + 40 in tests at /package/Labs/2-LogReplication/Log.swift:88:19
  package init(in output: String, of package: URL) {
    let shortener = PathShortener(package)
    frames = output.lines.compactMap { line in
      guard let match = line.firstMatch(of: /^ *\d+ .*?0x[0-9a-f]+ (.+?)(?: \+ \d+)? in \S+ at (.+?):(\d+)(?::\d+)?$/),
        let path = shortener.relativePath(of: match.2), let number = Int(match.3)
      else { return nil }
      return StackFrame(function: String(match.1), path: path, line: number)
    }
  }

  /// The innermost frame in the student's files, or else in the course's sources.
  package var lessonFrame: StackFrame? {
    frames.first { $0.path.hasPrefix("Labs/") } ?? frames.first { $0.path.hasPrefix("Sources/") }
  }

  /// The statement in the test that led to the crash, skipping the test's own helper functions.
  package var testFrame: StackFrame? { frames.drop { !$0.isInTest }.prefix { $0.isInTest }.last }

  /// The value of `SWIFT_BACKTRACE` that produces this format.
  static let settings =
    "enable=yes,interactive=no,color=no,threads=crashed,registers=none,images=none,limit=64,top=0,sanitize=no"
}
