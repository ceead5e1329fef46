/// The rule that a check belongs to, and what its failure means.
///
/// One rule can have checks in several categories. For example, a `matchIndex` that is too high can commit an entry
/// that no majority stores, whereas one that is too low only delays the commit.
public struct Check: Hashable, Sendable {
  /// What a failed check means, from the most severe to the least.
  public enum Category: Hashable, Comparable, Sendable, CaseIterable {
    /// A cluster of these servers can break a property of Figure 3 or give a client a wrong result, here or in a later
    /// lab.
    case safety
    /// A healthy cluster does not finish its work, or a test's script cannot proceed.
    case progress
    /// Anything else that this course asks for, including efficiency and working with other designs.
    case convention
  }

  /// The rule that the check belongs to.
  public let property: Property
  /// What a failure means.
  public let category: Category

  /// Returns a check that only an unsafe action can fail. A missing message is never unsafe.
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
    case .progress: "progress"
    case .convention: "convention"
    }
  }

  /// A sentence that names and explains the category.
  public var explanation: String {
    switch self {
    case .safety: "Category: safety. Some schedule can break a property of Figure 3 or mislead a client."
    case .progress: "Category: progress. The work was not completed."
    case .convention: "Category: convention. This check asks for more than safety and progress need."
    }
  }
}
