import Checkers
import Vocabulary

/// The scenarios that several labs run, each on its own type of server.
///
/// Lesson 1's are in this module. The others are in SafetyScenarios, which lab 1 does not have to build.
package struct Scenarios<Server: RaftServer>: Sendable {
  package let lab: Lab<Server>

  package init(_ lab: Lab<Server>) { self.lab = lab }
}

/// Runs a scenario for its safety checks alone. Another design may be unable to follow it, which ends the scenario but
/// is no failure. The reference solution must reach the end, so that the scenario cannot silently stop testing
/// anything.
package func ignoringUnlessUnsafe(_ scenario: () throws -> Void) throws {
  do {
    try scenario()
  } catch {
    if CodeOrigin.isReference || InputRecorder.isHonest && Violation(error).category == .safety { throw error }
  }
}
