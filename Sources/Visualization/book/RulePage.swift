import Console
import Course

/// The page that lists every rule and the code that enforces it.
struct RulePage {
  let rules: [Rule]
  let markdown: Markdown
  /// Each lesson's code and known bugs.
  let lessons: [(source: SourcePage, bugIndex: KnownBugIndex)]

  var article: Article {
    let content: Markup = """
      <h1>The rules</h1>
      <p class="lead">The tests check these properties in every run, most of them after every event.</p>
      \(rules.map(markup))
      """
    return Article(name: Rule.page, title: "The rules", content: content)
  }

  private func markup(of rule: Rule) -> Markup {
    let links = lessons.flatMap { $0.bugIndex.locations(of: rule, in: $0.source) }.map { location -> Markup in
      "<a href=\"\(location.address)\">\(location.declaration)</a>"
    }
    let code: Markup =
      links.isEmpty
      ? ""
      : """
      <details><summary>Enforced in \(counted(links.count, "place")) in the reference solutions</summary>
      <p>\(Markup.listed(links))</p></details>
      """
    let runs = lessons.compactMap { $0.bugIndex.run(violating: rule) }.map { run -> Markup in
      "<a href=\"\(run.address)\">\(run.title)</a>"
    }
    let violations: Markup = runs.isEmpty ? "" : "<p>Runs that violate this rule: \(Markup.listed(runs))</p>"
    return """
      <h2 id="\(rule.anchor)">\(rule.property.name)</h2>
      <p>\(markdown.inlineMarkup(rule.property.meaning)) <span class="upholds">\(rule.property.section)</span></p>
      <p><em>\(markdown.inlineMarkup(rule.property.classification))</em></p>
      \(violations)
      \(code)
      """
  }
}
