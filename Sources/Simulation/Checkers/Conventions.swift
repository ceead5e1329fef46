/// The conventions that end a run if a server breaks them. The run continues past all others.
///
/// The checks of safety and progress must not assume that any convention holds.
public enum Conventions: Hashable, Sendable {
  /// Every convention is enforced.
  case all
  /// Only the conventions that belong to these rules are enforced.
  case only([Property])
  /// The run also continues past every check of a single step, and ends only at harm; see `HarmRules`.
  case onlyHarm

  /// No convention is enforced.
  public static var ignored: Conventions { .only([]) }

  /// Returns whether a failure of this check ends the run.
  public func enforces(_ check: Check) -> Bool {
    switch self {
    case .all: true
    case .only(let rules): check.category != .convention || rules.contains(check.property)
    case .onlyHarm: false
    }
  }

  /// Throws a violation if `condition` is false, unless the check is not enforced.
  @inlinable
  public func require(
    _ condition: Bool, _ check: @autoclosure () -> Check, _ explanation: @autoclosure () -> String,
    advice: @autoclosure () -> String? = nil, file: StaticString = #filePath, line: Int = #line
  ) throws(Violation) {
    guard !condition, case let check = check(), enforces(check) else { return }
    throw Violation(check, explanation(), advice: advice(), file: file, line: line)
  }

  /// Like `require`, for a convention of the reference solutions that no test asks of other designs. It is enforced
  /// only by `all`.
  package func requireIfStrict(
    _ condition: Bool, _ property: @autoclosure () -> Property, _ explanation: @autoclosure () -> String,
    file: StaticString = #filePath, line: Int = #line
  ) throws(Violation) {
    guard !condition, self == .all else { return }
    throw Violation(.convention(property()), explanation(), file: file, line: line)
  }
}
