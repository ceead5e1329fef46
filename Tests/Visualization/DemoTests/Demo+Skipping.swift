import Testing

@testable import demo

extension Demo {
  /// Skips the demo's scenes until the condition holds, and fails the test if it never does.
  mutating func skip(until condition: (Demo) -> Bool, at location: SourceLocation = #_sourceLocation) throws {
    for _ in scenes where !condition(self) { try skip() }
    let isReached = condition(self)
    try #require(
      isReached, "None of these scenes is the expected one: \(scenes.map(\.title))", sourceLocation: location)
  }
}
