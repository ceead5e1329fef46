// The released signatures without a source location. A call resolves to the overloads that record one, but a program
// may also refer to these by name.

import Simulator

extension Violation {
  /// Creates a violation whose category is inferred from the property.
  @_disfavoredOverload
  public init(
    _ property: Property, _ explanation: String, advice: String? = nil, drawing: String? = nil,
    at moment: Instant? = nil
  ) {
    self.init(property, explanation, advice: advice, drawing: drawing, at: moment, line: #line)
  }

  /// Creates a violation. If `advice` is nil, the property's advice is used.
  @_disfavoredOverload
  public init(
    _ check: Check, _ explanation: String, advice: String? = nil, drawing: String? = nil, at moment: Instant? = nil
  ) {
    self.init(check, explanation, advice: advice, drawing: drawing, at: moment, line: #line)
  }
}

/// Throws a violation unless `condition` is true. If `advice` is nil, the property's advice is used.
@_disfavoredOverload
public func require(
  _ condition: Bool, _ check: @autoclosure () -> Check, _ explanation: @autoclosure () -> String,
  advice: @autoclosure () -> String? = nil
) throws(Violation) {
  try require(condition, check(), explanation(), advice: advice(), line: #line)
}

/// Throws a violation unless `condition` is true. Its category is inferred from the property.
@_disfavoredOverload
public func require(
  _ condition: Bool, _ property: @autoclosure () -> Property, _ explanation: @autoclosure () -> String,
  advice: @autoclosure () -> String? = nil
) throws(Violation) {
  try require(condition, property(), explanation(), advice: advice(), line: #line)
}

extension Conventions {
  /// Throws a violation if `condition` is false, unless the check is a convention that is not enforced.
  @_disfavoredOverload
  public func require(
    _ condition: Bool, _ check: @autoclosure () -> Check, _ explanation: @autoclosure () -> String,
    advice: @autoclosure () -> String? = nil
  ) throws(Violation) {
    try require(condition, check(), explanation(), advice: advice(), line: #line)
  }
}
