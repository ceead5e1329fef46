import Simulator
import Vocabulary

/// Defines the schedules that a search explores.
///
/// In a schedule without faults, messages arrive in the order in which they were sent. Timers expire and requests
/// arrive only while no message is in flight, in any order and at any server. A fault is one deviation from that.
package struct SearchBounds: Sendable {
  /// A kind of deviation.
  package enum Fault: Sendable {
    /// The next message is lost, or all messages in flight are.
    case loss
    /// The next message arrives at any later time. Only one message is delayed at a time.
    case delay
    /// The next message arrives, and a copy of it is delayed.
    case duplicate
    /// A timer expires or a request arrives while messages are in flight.
    case race
    /// A server crashes and restarts. If it has a disk, it may crash between any two effects and loses unsynced writes.
    case crash
  }

  package var fault: Fault
  /// The maximum number of faults in a schedule.
  package var faults: Int
  /// A server's election timer does not expire once it has reached this term.
  package var term: Term
  /// How often election timers expire in total, or nil for no limit. With PreVote, the term alone is no bound.
  package var elections: Int?
  /// How often the other timers, such as the heartbeat timer, expire in total. Stickiness timers are not counted: they
  /// expire whenever no message is in flight.
  package var timeouts: Int
  /// The proposals and administrative requests. Any leader may receive each of them, but only one does.
  package var requests: [Step.Event]
  /// The search stops when it has found this many states.
  package var maxStates: Int
  /// If false, a schedule is checked only if it elects two leaders in a term or loses a committed entry.
  package var checksTransitions = true

  package init(
    _ fault: Fault, faults: Int, term: Term, elections: Int? = nil, timeouts: Int = 0, requests: [Step.Event] = [],
    maxStates: Int
  ) {
    precondition(requests.count <= 16 && max(timeouts, elections ?? 0) < 255, "the bounds must fit into `Budget`")
    self.fault = fault
    self.faults = faults
    self.term = term
    self.elections = elections
    self.timeouts = timeouts
    self.requests = requests
    self.maxStates = maxStates
  }

  /// The search stops if more messages than this are in flight, because servers that multiply messages never finish.
  package static let maxMessages = 200

  /// The search also stops after this many transitions, because each needs much more time and memory than a state.
  var maxTransitions: Int { max(maxStates / 20, 10_000) }
  /// The limit on distinct sequences of messages in flight.
  var maxQueues: Int { max(maxStates, 100_000) }
}

/// The timeouts and requests that a schedule has used.
struct Budget: Equatable {
  var elections: UInt8 = 0
  var timeouts: UInt8 = 0
  /// One bit for each of `SearchBounds.requests`.
  var requests: UInt16 = 0

  /// Returns the sum of both budgets, or nil if it exceeds the bounds.
  func adding(_ cost: Budget, within bounds: borrowing SearchBounds) -> Budget? {
    let sum = Budget(
      elections: elections + cost.elections, timeouts: timeouts + cost.timeouts, requests: requests | cost.requests)
    let isAllowed = sum.elections <= bounds.elections ?? 0 && sum.timeouts <= bounds.timeouts
    return isAllowed && requests & cost.requests == 0 ? sum : nil
  }
}
