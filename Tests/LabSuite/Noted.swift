import Foundation
import SuiteProtocol
import Synchronization

/// The cases of a test's loop: `for (log, index) in noted(cases)`. If the code under test traps or hangs, the report
/// says which of them it was called with.
public func noted<Cases: Sequence>(_ cases: Cases, file: String = #filePath, line: Int = #line) -> Noted<Cases> {
  Noted(cases, at: "\(file)\t\(line)")
}

/// Goes through cases, and writes down the current one where `lab` finds it after the process has ended.
public final class Noted<Cases: Sequence>: Sequence, IteratorProtocol {
  private var rest: Cases.Iterator
  private let place: String

  fileprivate init(_ cases: Cases, at place: String) {
    rest = cases.makeIterator()
    self.place = place
  }

  deinit { OpenLoops.note(nil, at: place) }

  /// The next case.
  public func next() -> Cases.Element? {
    let current = rest.next()
    OpenLoops.note(current.map { $0 as Any }, at: place)
    return current
  }
}

/// The loops that are under way, the outermost first. In their file each has a line: its place, its case, and the parts
/// of that case, with tabs between them.
private enum OpenLoops {
  private static let lines = Mutex<[String]>([])

  /// Only a test that is played again for its trace takes the time.
  static func note(_ current: Any?, at place: String) {
    guard let trace = SuiteOptions.current.trace else { return }
    let line = current.map { current in
      let mirror = Mirror(reflecting: current)
      let parts = mirror.displayStyle == .tuple ? mirror.children.map(\.value) : []
      return ([place] + ([current] + parts).map(words)).joined(separator: "\t")
    }
    lines.withLock { lines in
      lines.removeAll { $0.hasPrefix(place + "\t") }
      if let line { lines.append(line) }
      try? Data(lines.joined(separator: "\n").utf8).write(to: URL(filePath: trace + ".cases"))
    }
  }

  private static func words(_ value: Any) -> String {
    let mirror = Mirror(reflecting: value)
    if mirror.displayStyle == .optional { return mirror.children.first.map { words($0.value) } ?? "nil" }
    return "\(value)".split(whereSeparator: \.isWhitespace).joined(separator: " ").replacing("Vocabulary.", with: "")
  }
}
