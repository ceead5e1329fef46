import Checkers
import Console

/// A rule of the paper that the course checks, on the page of all rules.
struct Rule {
  static let page = "rules.html"

  let property: Property

  static let all = Property.all.map { Rule(property: $0) }

  var anchor: String { property.name.anchor }
  var address: String { "\(Self.page)#\(anchor)" }
}
