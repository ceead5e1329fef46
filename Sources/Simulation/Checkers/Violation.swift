import Simulator
import Vocabulary

/// A property does not hold.
public struct Violation: Error, Hashable {
  /// The property.
  public let property: Property
  /// What was expected, and what happened instead, in a sentence or two.
  public let explanation: String
  /// Where to look for the mistake: first at the event that broke the property, if one did.
  public let advice: String
  /// The same as a drawing for a terminal, if there is one.
  public let drawing: String?
  /// When the event happened that broke it, or nil if the run as a whole did.
  public let moment: Instant?

  /// A violation of `property`. Without advice of its own, that of the property holds.
  public init(
    _ property: Property, _ explanation: String, advice: String? = nil, drawing: String? = nil,
    at moment: Instant? = nil
  ) {
    self.property = property
    self.explanation = explanation
    self.advice = advice ?? property.advice
    self.drawing = drawing
    self.moment = moment
  }

  /// The same violation, broken by what a server did in this step.
  func caused(by step: Step) -> Violation {
    Violation(property, explanation, advice: "\(step.deed). \(advice)", drawing: drawing, at: step.time)
  }
}

extension Step {
  /// What the server did, as an object of "look at": `how S2 handles S1's AppendEntries`.
  fileprivate var deed: String {
    switch event {
    case .boot: "what \(server) persisted, and how it recovers that state"
    case .message(let message, let sender): "how \(server) handles \(sender)'s \(message.kind)"
    case .request(_, let client): "how \(server) handles \(client)'s request"
    case .timer(let timer): "what \(server) does when its \(timer) timer expires"
    case .proposal: "how \(server) handles a client's command"
    case .snapshot: "how \(server) handles a snapshot from its state machine"
    case .change, .reset, .transfer: "how \(server) handles an administrator's request"
    case .resumption: "what \(server) does after its disk has synced"
    case .crash: "what \(server) did before it crashed"
    }
  }
}

/// Throws a violation unless a condition holds. Without advice of its own, that of the property holds.
@inlinable
public func require(
  _ condition: Bool, _ property: @autoclosure () -> Property, _ explanation: @autoclosure () -> String,
  advice: @autoclosure () -> String? = nil
) throws(Violation) {
  guard condition else { throw Violation(property(), explanation(), advice: advice()) }
}

extension Recording {
  /// Writes that the run broke a rule, after the last event.
  public func fail(with violation: Violation) {
    fail(
      property: violation.property.name, section: violation.property.section, explanation: violation.explanation,
      drawing: violation.drawing, causedAt: violation.moment)
  }
}
