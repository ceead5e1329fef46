@_exported import Properties

/// The rule that a check belongs to, and why the course asks for it.
///
/// A check only starts an inquiry. The test harness decides from the run what its failure means; see `Verdict.swift` in
/// LabSuite.
public struct Check: Hashable, Sendable {
  /// What a failed check concerns, from the most severe to the least.
  public enum Category: Hashable, Comparable, Sendable, CaseIterable {
    /// The paper's proof of safety, or a later lab, depends on the check. A report has this category only if its run
    /// shows harm.
    case safety
    /// What the test harness makes of a failed safety check if it finds no harm.
    case rule
    /// A cluster does not finish its work.
    case progress
    /// Anything else that this course asks for, including efficiency and working with other designs.
    case convention
  }

  /// The rule that the check belongs to.
  public let property: Property
  /// What a failure means.
  public let category: Category

  /// Returns a check whose failure starts a search for harm.
  public static func safety(_ property: Property) -> Check { Check(property: property, category: .safety) }

  /// Returns a check that fails if work does not get done.
  public static func progress(_ property: Property) -> Check { Check(property: property, category: .progress) }

  /// Returns a check that a correct implementation with another design may fail.
  public static func convention(_ property: Property) -> Check { Check(property: property, category: .convention) }
}

extension Check {
  /// Infers the category of a check that names only its rule.
  init(inferredFrom property: Property) {
    let isProgress = [.liveness, .replication, .changesComplete, .callsComplete, .coverage].contains(property)
    if property.kind == .safety {
      self.init(property: property, category: .safety)
    } else {
      self.init(property: property, category: isProgress ? .progress : .convention)
    }
  }
}

extension Check.Category: CustomStringConvertible {
  /// The category's name in reports and JSON.
  public var description: String {
    switch self {
    case .safety: "safety"
    case .rule: "rule"
    case .progress: "progress"
    case .convention: "convention"
    }
  }

  /// A sentence that names and explains the category.
  public var explanation: String {
    switch self {
    case .safety: "Category: safety. Your own servers did this harm, starting with empty disks."
    case .rule: "Category: rule. Safety or a later lab depends on this rule."
    case .progress: "Category: progress. The work was not completed."
    case .convention: "Category: convention. This check asks for more than safety and progress need."
    }
  }
}
