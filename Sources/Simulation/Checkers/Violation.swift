import Simulator
import Vocabulary

/// The error thrown when a run violates a property.
public struct Violation: Error, Hashable {
  /// The violated property.
  public var property: Property { details.property }
  /// The expected and the actual behavior, in a sentence or two.
  public var explanation: String { details.explanation }
  /// What to examine, if the failed check knows more than its explanation says.
  public var advice: String? { details.advice }
  /// A text diagram of the violation, if any.
  public var drawing: String? { details.drawing }

  /// What the failed check means.
  public package(set) var category: Check.Category {
    get { details.category }
    set { details.category = newValue }
  }

  /// The time of the offending event, or nil if no single event caused the violation.
  public package(set) var moment: Instant? {
    get { details.moment }
    set { details.moment = newValue }
  }

  /// The calls that show that a history is not linearizable.
  package var calls: [TimelineCall] {
    get { details.calls }
    set { details.calls = newValue }
  }

  /// The earlier event that the offending one conflicts with, if the rule is about two events.
  var conflict: ConflictingEvent? {
    get { details.conflict }
    set { details.conflict = newValue }
  }

  /// The client that got a wrong result.
  package var client: ClientID? {
    get { details.client }
    set { details.client = newValue }
  }

  /// Where the check failed.
  package var site: CheckSite {
    get { details.site }
    set { details.site = newValue }
  }

  /// What the check covers, if the title of its test does not describe it.
  package var checkTitle: String? {
    get { details.checkTitle }
    set { details.checkTitle = newValue }
  }

  /// The first input that the test wrote itself before the violation, if there was any.
  package var scriptedInput: String? {
    get { details.scriptedInput }
    set { details.scriptedInput = newValue }
  }

  /// The fields are on the heap. Otherwise, every `try` in the checkers would compile to code that moves all of them.
  private indirect enum Box: Hashable {
    case details(Details)
  }

  private struct Details: Hashable {
    let property: Property
    var category: Check.Category
    let explanation: String
    let advice: String?
    let drawing: String?
    var moment: Instant?
    var site: CheckSite
    var calls: [TimelineCall] = []
    var conflict: ConflictingEvent?
    var client: ClientID?
    var checkTitle: String?
    var scriptedInput: String?
  }

  private var box: Box

  private var details: Details {
    get {
      switch box {
      case .details(let details): details
      }
    }
    set { box = .details(newValue) }
  }

  /// Creates a violation whose category is inferred from the property.
  public init(
    _ property: Property, _ explanation: String, advice: String? = nil, drawing: String? = nil,
    at moment: Instant? = nil,
    file: StaticString = #filePath, line: Int = #line
  ) {
    self.init(
      Check(inferredFrom: property), explanation, advice: advice, drawing: drawing, at: moment, file: file, line: line)
  }

  /// Creates a violation.
  @inline(never)
  public init(
    _ check: Check, _ explanation: String, advice: String? = nil, drawing: String? = nil, at moment: Instant? = nil,
    file: StaticString = #filePath, line: Int = #line
  ) {
    box = .details(
      Details(
        property: check.property, category: check.category, explanation: explanation, advice: advice, drawing: drawing,
        moment: moment, site: CheckSite(file: file, line: line)))
  }

  /// The check that failed.
  public var check: Check { Check(property: property, category: category) }

  /// The rule, its source and the category, such as "Election Safety (§5.2, Figure 3; safety)".
  package var title: String {
    let prefix = category == .convention ? "this check is a " : category == .rule ? "a broken " : ""
    return "\(property.name) (\(property.section); \(prefix)\(category))"
  }

  /// Returns a copy of the violation that is attributed to the given step.
  func caused(by step: Step) -> Violation {
    var copy = self
    copy.moment = step.time
    return copy
  }
}

extension Violation: CustomStringConvertible {
  /// The rule, the explanation, any diagram and the advice, on separate lines.
  public var description: String {
    [title, explanation, drawing, advice.map { "Where to look: \($0)" }].compactMap { $0 }
      .joined(separator: "\n")
  }
}

/// Throws a violation unless `condition` is true.
@inlinable
public func require(
  _ condition: Bool, _ check: @autoclosure () -> Check, _ explanation: @autoclosure () -> String,
  advice: @autoclosure () -> String? = nil, file: StaticString = #filePath, line: Int = #line
) throws(Violation) {
  guard condition else { throw Violation(check(), explanation(), advice: advice(), file: file, line: line) }
  CheckHooks.passed?()
}

/// Throws a violation unless `condition` is true. Its category is inferred from the property.
@inlinable
public func require(
  _ condition: Bool, _ property: @autoclosure () -> Property, _ explanation: @autoclosure () -> String,
  advice: @autoclosure () -> String? = nil, file: StaticString = #filePath, line: Int = #line
) throws(Violation) {
  guard condition else { throw Violation(property(), explanation(), advice: advice(), file: file, line: line) }
  CheckHooks.passed?()
}

extension Recording {
  /// Records a violation after the last event.
  public func fail(with violation: Violation) {
    fail(
      property: violation.property.name, section: violation.property.section, category: violation.category.description,
      explanation: violation.explanation,
      drawing: violation.drawing, calls: violation.calls, causedAt: violation.moment)
  }
}
