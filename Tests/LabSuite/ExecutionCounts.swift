import Foundation
import SuiteProtocol

/// A reading of the code coverage counters, which count how often each branch of the code under test has run.
///
/// `lab` compiles the student's lessons with `-profile-generate`. In any other build there are no counters.
package struct ExecutionCounts: Sendable {
  private typealias CountersHook = @convention(c) (UnsafeMutablePointer<Int>) -> UnsafeMutablePointer<UInt64>
  private typealias ProfileHook = @convention(c) (UnsafeMutableRawPointer?) -> Int

  /// The live counters. Tests run serially whenever they exist.
  nonisolated(unsafe) private static let counters =
    SuiteOptions.current.counterMap.flatMap(findCounters) ?? UnsafeMutableBufferPointer(start: nil, count: 0)

  /// The counters' values when this reading was created.
  let values = Array(Self.counters)

  static var areAvailable: Bool { !counters.isEmpty }

  /// The indices of the counters that have increased since this reading.
  var increased: [Int] { increased(until: ExecutionCounts()) }

  /// Whether no counter has increased since this reading.
  var isCurrent: Bool {
    Self.counters.baseAddress.map { memcmp($0, values, values.count * MemoryLayout<UInt64>.size) == 0 } ?? true
  }

  /// Returns the indices of the counters that are higher in a later reading.
  func increased(until later: ExecutionCounts) -> [Int] {
    var indices: [Int] = []
    var index = 0
    // This runs unoptimized after every run, and a plain loop is many times faster than `filter`.
    while index < values.count {
      if later.values[index] != values[index] { indices.append(index) }
      index += 1
    }
    return indices
  }

  /// Resets the counters to this reading.
  func restore() {
    // Without counters the buffer has no address, and `update` traps in a debug build.
    if Self.areAvailable { _ = Self.counters.update(fromContentsOf: values) }
  }

  /// Returns the live counters, and writes the profile that maps them to the source. Nil if there are none.
  package static func findCounters(writingMapTo path: String) -> UnsafeMutableBufferPointer<UInt64>? {
    guard let find: CountersHook = hook("raftlabs_counters"), let profile: ProfileHook = hook("raftlabs_profile") else {
      return nil
    }
    var count = 0
    let start = find(&count)
    let counters = UnsafeMutableBufferPointer(start: start, count: count)
    writeMap(of: counters, to: path, using: profile)
    return counters
  }

  /// Returns a function of the CoverageHook module, if that is linked.
  private static func hook<Function>(_ name: String) -> Function? {
    dlsym(dlopen(nil, RTLD_NOW), name).map { unsafeBitCast($0, to: Function.self) }
  }

  /// Writes a profile in which each counter's value is its index plus one. From that profile, `llvm-cov` reports each
  /// function's first counter as its execution count.
  private static func writeMap(
    of counters: UnsafeMutableBufferPointer<UInt64>, to path: String, using profile: ProfileHook
  ) {
    for index in counters.indices { counters[index] = UInt64(index + 1) }
    var data = Data(count: profile(nil))
    guard data.withUnsafeMutableBytes({ profile($0.baseAddress) }) > 0 else { return }
    try? data.write(to: URL(filePath: path), options: .atomic)
  }
}
