/// The parts of a failure report, from which `lab` builds one that fits the screen.
package struct Diagnosis: Codable, Equatable, Sendable {
  /// One line of the failing run.
  package struct Event: Codable, Equatable, Sendable {
    package enum Role: String, Codable, Sendable {
      case other
      /// The event led to the violation.
      case cause
      /// The event violated the rule.
      case violation
    }

    /// The line's position in the whole run, which shows where lines are missing.
    package let number: Int
    /// The simulated time in milliseconds.
    package let time: String
    package let text: String
    /// What the code under test printed during the event.
    package let printed: [String]
    package let role: Role

    package init(number: Int, time: String, text: String, printed: [String] = [], role: Role = .other) {
      self.number = number
      self.time = time
      self.text = text
      self.printed = printed
      self.role = role
    }
  }

  /// What the violated rule requires.
  package var meaning = ""
  /// The first rule that a harmful run broke, or else what became of the search for harm.
  package var finding: String?
  package var advice = ""
  package var drawing: String?
  /// The servers' final logs, if they are relevant.
  package var logs = ""
  /// The output of the code under test, if no event shows it.
  package var printed = ""
  /// The last lines of the run, and the earlier ones that led to the violation.
  package var events: [Event] = []
  /// Whether the run is a candidate for shrinking: it is randomized, and one of its events violated the rule.
  package var canShrink = false
  /// Set if `events` come from a shrunk run.
  package var shrinking: Shrinking?
  /// The coverage counters that the failing run incremented, and those that its last step incremented.
  package var executed: [Int] = []
  package var executedLast: [Int] = []
  /// The coverage counters that each step of the failing run incremented, latest first. A step is an event, or the
  /// calls between two checks of a component test. The last element includes all earlier steps.
  package var steps: [[Int]]?
  /// The calls that led to the failed check, innermost first, as offsets into the test binary.
  package var callers: [UInt]?

  package init() {}
}

/// The number of events in a run before and after shrinking. A crash counts as an event.
package struct Shrinking: Codable, Equatable, Sendable {
  package let from: Int
  package let to: Int

  package init(from: Int, to: Int) {
    self.from = from
    self.to = to
  }
}
