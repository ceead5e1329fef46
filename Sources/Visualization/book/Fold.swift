import Console

/// The parts of a page that a reader unfolds. They need no script; `Assets/folds.js` opens the ones that links lead to.
enum Fold {
  /// Folds something that reveals the solution to a lab.
  static func solution(_ label: String, _ content: Markup, id: String? = nil) -> Markup {
    let id: Markup = id.map { " id=\"\($0)\"" } ?? ""
    return "<details class=\"solution\"\(id)><summary>\(label)</summary>\n\(content)</details>"
  }

  /// Folds a long section under its heading.
  static func section(_ heading: Markup, _ content: Markup, isOpen: Bool) -> Markup {
    "<details class=\"section\"\(isOpen ? " open" : "")><summary>\(heading)</summary>\n\(content)</details>"
  }

  /// A button that unfolds everything that matches a CSS selector, or folds it again. The script makes it visible.
  static func toggle(_ selector: String, _ name: String) -> Markup {
    "<button class=\"button\" data-folds=\"\(selector)\" hidden><span>Unfold</span> \(name)</button>"
  }
}
