import Testing

/// Bounds a loop whose end depends on the code under test, so that only its own test fails if that code is broken.
package struct LoopLimit {
  private let limit: Int
  private var count = 0

  package init(_ limit: Int) { self.limit = limit }

  /// Counts one iteration, and fails the test if there have been too many.
  package mutating func check(at location: SourceLocation = #_sourceLocation) throws {
    count += 1
    try #require(count <= limit, "Expected the loop to end within \(limit) iterations.", sourceLocation: location)
  }
}
