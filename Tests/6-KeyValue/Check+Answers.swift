import Checkers
import KeyValue
import Vocabulary

extension Check {
  /// Categorizes an unexpected answer. Only a wrong result is a broken rule. When sessions expire and which
  /// results are cached are conventions, which other designs may choose differently.
  ///
  /// - Parameter result: the command's true result, if `expected` omits it because it was too large to cache.
  static func answer(
    _ found: Response.Answer?, insteadOf expected: Response.Answer?, withholding result: StoreResult? = nil,
    _ property: Property
  ) -> Check {
    switch (found, expected) {
    case (.done?, .done?): .safety(property)
    case (.done(let bytes)?, .resultNotKept?) where bytes != result?.bytes: .safety(property)
    case (.expired?, _) where property == .exactlyOnce: .convention(.sessions)
    case (_, nil), (.done?, _), (.opened?, _), (.expired?, _), (.resultNotKept?, _): .convention(property)
    default: .progress(property)
    }
  }
}

extension Response.Answer {
  /// Whether the answer tells the client that its request was executed, or that it never will be.
  var isConclusive: Bool {
    switch self {
    case .opened, .done, .refused: true
    case .resultNotKept, .redirected, .busy, .expired: false
    }
  }
}

extension CallOutcome {
  /// Whether the outcome tells the user that the command was executed, or that it never will be.
  var isConclusive: Bool { self != .unknown }
}
