import Simulator
import Vocabulary

/// The error thrown when a run violates a property.
public struct Violation: Error, Hashable {
  /// The violated property.
  public let property: Property
  /// What the failed check means.
  public let category: Check.Category
  /// The expected and the actual behavior, in a sentence or two.
  public let explanation: String
  /// Advice on where to look for the bug. It starts with the offending event, if there is one.
  public let advice: String
  /// A text diagram of the violation, if any.
  public let drawing: String?
  /// The time of the offending event, or nil if no single event caused the violation.
  public let moment: Instant?
  /// The earlier event that the offending one conflicts with, if the rule is about two events.
  var precedent: Precedent?
  /// Where to look for the bug, if the offending event only revealed it.
  var origin: String?

  /// Creates a violation whose category is inferred from the property.
  public init(
    _ property: Property, _ explanation: String, advice: String? = nil, drawing: String? = nil,
    at moment: Instant? = nil
  ) {
    self.init(Check(inferredFrom: property), explanation, advice: advice, drawing: drawing, at: moment)
  }

  /// Creates a violation. If `advice` is nil, the property's advice is used.
  public init(
    _ check: Check, _ explanation: String, advice: String? = nil, drawing: String? = nil, at moment: Instant? = nil
  ) {
    property = check.property
    category = check.category
    self.explanation = explanation
    self.advice = advice ?? property.advice
    self.drawing = drawing
    self.moment = moment
  }

  /// The check that failed.
  public var check: Check { Check(property: property, category: category) }

  /// The rule, its source and the category, such as "Election Safety (§5.2, Figure 3; safety)".
  package var title: String { "\(property.name) (\(property.section); \(category))" }

  /// Returns a copy of the violation that is attributed to the given step.
  func caused(by step: Step) -> Violation {
    var copy = Violation(
      check, explanation, advice: "\(origin ?? step.deed). \(advice)", drawing: drawing, at: step.time)
    copy.precedent = precedent
    return copy
  }
}

extension Violation: CustomStringConvertible {
  /// The rule, the explanation, any diagram and the advice, on separate lines.
  public var description: String {
    "\(title)\n\(explanation)\n\(drawing.map { $0 + "\n" } ?? "")Where to look: \(advice)"
  }
}

extension Step {
  /// A phrase that follows "Where to look:", such as "how S2 handles S1's AppendEntries".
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

/// Throws a violation unless `condition` is true. If `advice` is nil, the property's advice is used.
@inlinable
public func require(
  _ condition: Bool, _ check: @autoclosure () -> Check, _ explanation: @autoclosure () -> String,
  advice: @autoclosure () -> String? = nil
) throws(Violation) {
  guard condition else { throw Violation(check(), explanation(), advice: advice()) }
}

/// Throws a violation unless `condition` is true. Its category is inferred from the property.
@inlinable
public func require(
  _ condition: Bool, _ property: @autoclosure () -> Property, _ explanation: @autoclosure () -> String,
  advice: @autoclosure () -> String? = nil
) throws(Violation) {
  guard condition else { throw Violation(property(), explanation(), advice: advice()) }
}

extension Recording {
  /// Records a violation after the last event.
  public func fail(with violation: Violation) {
    fail(
      property: violation.property.name, section: violation.property.section, category: violation.category.description,
      explanation: violation.explanation,
      drawing: violation.drawing, causedAt: violation.moment)
  }
}
