import Foundation
import SuiteProtocol
import Synchronization

/// Wraps the cases of a test loop, as in `for (log, index) in tracked(cases)`. If the code under test traps or hangs,
/// the report shows the current case.
public func tracked<Cases: Sequence>(_ cases: Cases, file: String = #filePath, line: Int = #line) -> TrackedCases<Cases>
{
  TrackedCases(cases, at: "\(file)\t\(line)")
}

/// A sequence that writes its current element to a file, which `lab` reads after the process has exited.
public final class TrackedCases<Cases: Sequence>: Sequence, IteratorProtocol {
  private var iterator: Cases.Iterator
  private let location: String

  fileprivate init(_ cases: Cases, at location: String) {
    iterator = cases.makeIterator()
    self.location = location
  }

  deinit { LoopTrace.record(nil, at: location) }

  /// Returns the next case.
  public func next() -> Cases.Element? {
    let current = iterator.next()
    LoopTrace.record(current.map { $0 as Any }, at: location)
    return current
  }
}

/// The active loops, outermost first. Each has one tab-separated line in the file: its source location, its current
/// case, and the elements of that case if it is a tuple.
private enum LoopTrace {
  private static let lines = Mutex<[String]>([])

  /// Records the current case. To save time, this happens only when a test is rerun with tracing.
  static func record(_ current: Any?, at location: String) {
    guard let trace = SuiteOptions.current.trace else { return }
    let line = current.map { current in
      let mirror = Mirror(reflecting: current)
      let parts = mirror.displayStyle == .tuple ? mirror.children.map(\.value) : []
      return ([location] + ([current] + parts).map(describe)).joined(separator: "\t")
    }
    lines.withLock { lines in
      lines.removeAll { $0.hasPrefix(location + "\t") }
      if let line { lines.append(line) }
      try? Data(lines.joined(separator: "\n").utf8).write(to: URL(filePath: trace + ".cases"))
    }
  }

  private static func describe(_ value: Any) -> String {
    let mirror = Mirror(reflecting: value)
    if mirror.displayStyle == .optional { return mirror.children.first.map { describe($0.value) } ?? "nil" }
    return "\(value)".split(whereSeparator: \.isWhitespace).joined(separator: " ").replacing("Vocabulary.", with: "")
  }
}
