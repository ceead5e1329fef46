import Foundation
import Testing

/// Long tests run on a sample of their inputs by default, and on all of them with `RAFTLABS_FULL_SIZE=1`, as in CI.
package enum TestSize {
  fileprivate static let isFull = ProcessInfo.processInfo.environment["RAFTLABS_FULL_SIZE"] == "1"

  package static func choose<Size>(quick: Size, full: Size) -> Size { isFull ? full : quick }
}

extension Trait where Self == ConditionTrait {
  /// Marks the slow variant of a test whose subject also has a quick one.
  package static var fullSize: Self { .enabled(if: TestSize.isFull, "set RAFTLABS_FULL_SIZE=1 to run it") }
}
