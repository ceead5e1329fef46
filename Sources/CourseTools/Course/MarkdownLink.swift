/// A relative link in a Markdown file of the course.
package struct MarkdownLink: Equatable, Sendable {
  /// The link as it is written: `[label](target)`.
  package let source: String
  package let label: String
  /// The target's path from the root of the checkout. It starts with `..` if the link leaves the checkout.
  package let path: String
  /// The part of the target after `#`, if there is one.
  package let anchor: String?

  /// Finds the relative links in the text of the file at `path`. Links to URLs are left out.
  package static func all(in text: String, at path: String) -> [MarkdownLink] {
    guard text.containsBytes("](") else { return [] }
    return text.matches(of: /\[([^\[\]]*)\]\(([^()\s:#]*)(?:#([^()\s]*))?\)/).map { match in
      MarkdownLink(
        source: String(match.0), label: String(match.1), path: resolve(match.2, from: path),
        anchor: match.3.map(String.init))
    }
  }

  private static func resolve(_ target: Substring, from file: String) -> String {
    guard !target.isEmpty else { return file }
    var components = file.split(separator: "/").dropLast()
    for component in target.split(separator: "/") where component != "." {
      if component == "..", let last = components.last, last != ".." {
        components.removeLast()
      } else {
        components.append(component)
      }
    }
    return components.joined(separator: "/")
  }
}
