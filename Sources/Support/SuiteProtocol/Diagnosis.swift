/// The parts of a failure report, from which `lab` builds one that fits the screen.
package struct Diagnosis: Codable, Equatable, Sendable {
  /// One line of a run: an event with its effects, a note, or the messages that were lost.
  package struct Event: Codable, Equatable, Sendable {
    /// How much a line matters to a report, from the least to the most.
    package enum Importance: Int, Codable, Comparable, Sendable {
      /// A heartbeat that changed nothing.
      case idle
      case routine
      /// Something that a user would notice, such as an election, a crash, a commit or a result.
      case milestone
      /// A milestone on the way to the violation, or the sender of a message that led to it.
      case connection
      /// An event that the violation contradicts, or a change of leader on the way to it.
      case cause
      /// The first of the two moments of a run that did harm.
      case lead
      case violation

      package static func < (one: Importance, other: Importance) -> Bool { one.rawValue < other.rawValue }
    }

    /// The line's index in the whole run.
    package let position: Int
    /// The event's 1-based number. Nil for a note or a loss.
    package let number: Int?
    package let milliseconds: Int
    package var text: String
    /// The effects alone, if they can stand for the event where space is short.
    package var effects = ""
    /// What the code under test printed during the event.
    package var printed: [String] = []
    /// The rule that the event broke, in a run that went on to end its process.
    package var explanation: String?
    package var importance = Importance.routine

    package init(position: Int, number: Int?, milliseconds: Int, text: String) {
      self.position = position
      self.number = number
      self.milliseconds = milliseconds
      self.text = text
    }
  }

  /// The coverage counters that a part of a test incremented.
  package struct Execution: Codable, Equatable, Sendable {
    package enum Place: Codable, Equatable, Sendable {
      case event(number: Int)
      /// The calls of a component test since its last check that passed.
      case check
      /// The whole test up to its failure.
      case test
    }

    package let place: Place
    package let counters: [Int]

    package init(_ place: Place, _ counters: [Int]) {
      self.place = place
      self.counters = counters
    }
  }

  /// What the violated rule requires.
  package var meaning = ""
  /// What went wrong at the first moment of a run that did harm.
  package var lead: String?
  /// What started the search for harm, if that is not part of this run, or else what became of the search.
  package var finding: String?
  package var advice: String?
  package var drawing: String?
  /// The servers' final logs, if they are relevant.
  package var logs = ""
  /// The output of the code under test, if no event shows it.
  package var printed = ""
  /// The last lines of the run, and the earlier ones that matter.
  package var events: [Event] = []
  /// Whether the run is a candidate for shrinking: it is randomized, and one of its events violated the rule.
  package var canShrink = false
  /// Set if `events` come from a shrunk run.
  package var shrinking: Shrinking?
  /// The code that ran where the test failed. A report names each function only at the first place.
  package var executed: [Execution] = []
  /// The calls that led to the failed check, innermost first, as offsets into the test binary.
  package var callers: [UInt]?

  package init() {}
}

extension [Diagnosis.Event] {
  /// Returns the marked lines and the `count` most important others, in order. Of two lines, the later one is preferred.
  package func mostImportant(_ count: Int) -> [Diagnosis.Event] {
    let others = filter { $0.importance > .idle && $0.importance < .lead }
      .sorted { ($0.importance, $0.position) < ($1.importance, $1.position) }
    return (others.suffix(count) + filter { $0.importance >= .lead }).sorted { $0.position < $1.position }
  }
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
