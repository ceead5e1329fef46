import Console
import Properties

/// A rule that the tests check, and its location on the rule page.
struct Rule {
  static let page = "rules.html"

  let property: Property

  static let all = Property.all.map { Rule(property: $0) }

  var anchor: String { property.name.anchor }
  var address: String { "\(Self.page)#\(anchor)" }
}
