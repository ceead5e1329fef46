import Console

// Links to other files of the course, and quotations from them.

extension Markdown {
  /// Renders a link. If its label is a code span that names a declaration or a known bug, it leads there.
  ///
  /// A file without a page is linked in the repository. If that has no known address, the reader gets the file's path.
  func link(_ content: Markup, labeled label: String, to target: String) -> Markup {
    let file = References.resolve(String(target.prefix { $0 != "#" }), from: path ?? "") ?? target
    var warning: Markup = ""
    if let name = label.codeName, references.hasMembers(file) {
      if let address = references.address(of: name, in: file) {
        return "<a href=\"\(selectingMode(address))\">\(content)</a>"
      }
      warning = self.warning("\(file) has no `\(name)`")
    }
    if let address = references.address(of: target, from: path) {
      return "<a href=\"\(selectingMode(address))\">\(content)</a>\(warning)"
    }
    guard references.checkout?.exists(file) == true else {
      return "\(content) (<code>\(target)</code>)\(self.warning("the link to \(target) leads to no file"))"
    }
    if let address = references.repository?.address(of: file) {
      return "<a href=\"\(address)\">\(content)</a>\(warning)"
    }
    let location: Markup = label.contains(file) ? "" : "<code>\(file)</code> "
    return "\(content) (\(location)in the repository)\(warning)"
  }

  /// Renders a block of code below a line that links to a declaration. Returns nil if `caption` is any other line.
  func excerpt(quoting quote: [String], captioned caption: String) -> Markup? {
    guard let link = caption.wholeMatch(of: /\[(.+)\]\((.+)\)/), let name = String(link.1).codeName,
      let target = References.resolve(String(link.2), from: path ?? ""), let (page, file) = references.sources[target],
      case let passages = file.passages(declaring: name), let first = passages.first
    else { return nil }
    let found = passages.lazy.compactMap { Excerpt(of: $0, quoting: quote) }.first
    let excerpt = found ?? Excerpt(of: first)
    var code: Markup = "<pre>\(SwiftMarkup(references: references).markup(of: excerpt.code))</pre>"
    if found == nil {
      let fold = Fold.solution("The quoted lines have changed. Show the whole declaration", code)
      code = "\(fold)\(warning("`\(name)` does not have the quoted lines"))"
    }
    let address = excerpt.hole.map { "\(page.name)#hole-\($0.number)" } ?? page.address(of: excerpt.passage, in: file)
    return """
      <figure class="excerpt"><figcaption><a href="\(selectingMode(address))">\(name)</a> \
      \(file.name):\(excerpt.line)</figcaption>
      \(code)</figure>
      """
  }

  /// Renders a paragraph that is only a link to a scenario's step as a fold with that step and its code. Returns nil
  /// for any other paragraph, and in a note that has not warned of solutions.
  func embeddedStep(linkedBy paragraph: String) -> Markup? {
    guard selectsReaderMode, let link = paragraph.wholeMatch(of: /\[([^\]]+)\]\(([^)]+)\)/),
      let step = references.address(of: String(link.2), from: path), step.containsBytes("&step=")
    else { return nil }
    let label = String(link.1)
    let address = "\(step)&code=\(quotedName ?? "on")"
    return """
      <details class="run"><summary>\(inlineMarkup(label))</summary>
      <iframe src="\(address)" title="\(label)" loading="lazy"></iframe>
      <p><a href="\(address)">Open this step in its own page</a></p></details>
      """
  }

  /// Makes a link to a lesson's code or to a scenario select reader's mode, if the note asks for that.
  func selectingMode(_ address: String) -> String {
    let isCode = references.codePages.contains(String(address.prefix { $0 != "#" }))
    return selectsReaderMode && isCode ? ReaderMode.selecting(address) : address
  }

  /// An invisible element with a mistake in the text, which `SiteLinks` reports.
  func warning(_ message: String) -> Markup { "<span data-warning=\"\(path ?? ""): \(message)\"></span>" }
}

extension String {
  /// The content of a label that is one code span, unless that is a file name or an expression.
  fileprivate var codeName: String? {
    guard hasPrefix("`"), !hasSuffix(".swift`"), !hasSuffix(".bugs`") else { return nil }
    return wholeMatch(of: /`([\w.\/+():]+)`/).map { String($0.1) }
  }
}
