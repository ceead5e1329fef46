import Console
import Course
import KnownBugs

/// Renders a `SourcePage`. Each block of code has its explanation, the rules that it enforces, and its known bugs.
struct SourcePageMarkup {
  let source: SourcePage
  let markdown: Markdown
  /// The level of each file's heading.
  let level: Int
  var bugIndex: KnownBugIndex?
  var scenarioCode = ScenarioCode()
  var commentary = Commentary()

  /// The comment that introduces the module.
  var overview: Markup? {
    source.overview.map { overview in
      let text = markdown.at(overview.file.path).markup(of: overview.passage.comment[...])
      return "<div id=\"\(overview.file.anchor(of: overview.passage))\">\(text)</div>"
    }
  }

  /// Renders a module or a test suite: its overview, the files to read first, and a fold for each of the others.
  func article(introducedBy introduction: Markup = "") -> Article {
    let order: Markup = source.isTestSuite ? "<p>The suites are in the order in which you get them to pass.</p>" : ""
    let first = source.files.prefix(1).map(\.name) + (source.overview?.firstFiles ?? [])
    let files = source.files.map { file in
      Fold.section(heading(of: file), passages(of: file), isOpen: first.contains(file.name))
    }
    let content: Markup = """
      <h1>\(source.title)</h1>
      \(overview ?? order)
      \(introduction)
      \(files.count > 1 ? Fold.toggle(".section", "all files") : "")
      \(files)
      """
    return Article(name: source.name, title: source.title, content: content)
  }

  /// A lesson's files. Those with neither commentary nor a hole are folded, unless the reading order has them.
  var lessonFiles: [Markup] {
    source.files.map { file in
      let anchors = [file.anchor] + file.passages.map(file.anchor(of:))
      if anchors.allSatisfy({ commentary.texts[$0] == nil }), file.passages.allSatisfy(\.holes.isEmpty) {
        return Fold.section(
          heading(of: file), passages(of: file), isOpen: source.overview?.firstFiles.contains(file.name) == true)
      }
      return "\([heading(of: file), explanation(at: file.anchor), passages(of: file)])"
    }
  }

  private func explanation(at anchor: String) -> Markup { markdown.markup(of: commentary.texts[anchor] ?? "") }

  private func heading(of file: AnnotatedFile) -> Markup {
    "<h\(level) id=\"\(file.anchor)\">\(file.name)</h\(level)>"
  }

  private func passages(of file: AnnotatedFile) -> Markup {
    let passages = file.passages.dropFirst(source.overview?.file.path == file.path ? 1 : 0)
    let blocks = CodeBlock.all(in: passages) { commentary.texts[file.anchor(of: $0)] != nil }
    return "\(blocks.map { markup(of: $0, in: file) })"
  }

  private func markup(of block: CodeBlock, in file: AnnotatedFile) -> Markup {
    let first = block.first
    let bugs = block.passages.flatMap { bugIndex?.bugs(in: $0, of: file) ?? [] }
    let title = first.title.map { title -> Markup in "<h\(level + 1) class=\"mark\">\(title)</h\(level + 1)>" } ?? ""
    let anchor = file.anchor(of: first)
    let knownBugs = bugList(bugs, in: block, of: file)
    let code = first.holes.isEmpty ? [listing(of: block, in: file), knownBugs] : listing(of: first, bugs: knownBugs)
    let comment = markdown.at(file.path).markup(of: block.prose[...])
    return """
      \(title)<div class="explained" id="\(anchor)">\(explanation(at: anchor))<section class="passage">
      <div class="comment\(first.holes.isEmpty ? "" : " contract")">\(comment)\(rules(violatedBy: bugs))</div>
      <div class="listing"><a class="place" href="#\(anchor)">\(file.name):\(first.line)</a>\(code)</div>
      \(runLinks(of: block, in: file))</section></div>
      """
  }

  /// The links to the steps that execute a block's functions.
  private func runLinks(of block: CodeBlock, in file: AnnotatedFile) -> Markup {
    let links = block.passages.filter { !$0.isProperty || !$0.holes.isEmpty }
      .compactMap { scenarioCode.link(to: $0, in: file, of: source.lesson) }
    return links.isEmpty ? "" : "<p class=\"runs\">\(links)</p>"
  }

  /// The code of a block without holes. Each passage keeps its anchor.
  private func listing(of block: CodeBlock, in file: AnnotatedFile) -> Markup {
    guard !block.first.code.isEmpty else { return "" }
    let pieces = zip(block.passages, block.texts).map { passage, text -> Markup in
      let code = SwiftMarkup(references: markdown.references).rows(of: text)
      return passage.line == block.first.line ? code : "<span id=\"\(file.anchor(of: passage))\">\(code)</span>"
    }
    return "<pre>\(pieces.joined())</pre>"
  }

  /// The code with its solutions folded. The bugs of a passage describe its solution, so they are in the last fold.
  private func listing(of passage: AnnotatedFile.Passage, bugs: Markup) -> [Markup] {
    func code(_ lines: Range<Int>) -> Markup {
      let text = passage.code[lines].joined(separator: "\n")
      return text.isEmpty ? "" : "<pre>\(SwiftMarkup(references: markdown.references).rows(of: text))</pre>"
    }
    var pieces: [Markup] = []
    var end = 0
    for hole in passage.holes {
      let content: Markup = "\(code(hole.lines))\(hole == passage.holes.last ? bugs : "")"
      let fold = Fold.solution("Solution to hole \(hole.number)", content, id: "hole-\(hole.number)")
      pieces += [code(end..<hole.lines.lowerBound), fold]
      end = hole.lines.upperBound
    }
    return pieces + [code(end..<passage.code.count)]
  }

  /// The rules that a passage enforces, which are the rules that its bugs violate.
  private func rules(violatedBy bugs: [Bug]) -> Markup {
    let rules = Rule.all.filter { rule in bugs.contains { $0.breaks(rule.property.name) } }
    guard !rules.isEmpty else { return "" }
    let links = rules.map { rule -> Markup in
      let property = rule.property
      return "<a href=\"\(rule.address)\" title=\"\(property.meaning)\">\(property.name)</a> (\(property.section))"
    }
    return "<p class=\"upholds\">Enforces: \(Markup.listed(links))</p>"
  }

  private func bugList(_ bugs: [Bug], in block: CodeBlock, of file: AnnotatedFile) -> Markup {
    guard !bugs.isEmpty, let lesson = source.lesson else { return "" }
    let label = "Show \(counted(bugs.count, "known bug"))"
    let content: Markup = "\(bugs.map { markup(of: $0, of: lesson, beside: file) })"
    // An edit that reaches beyond its passage can quote another passage's solution.
    let code = UncommentedCode(block.passages.flatMap(\.code).joined(separator: "\n")).text
    guard !block.first.holes.isEmpty || bugs.flatMap(\.edits).allSatisfy({ code.containsBytes($0.find.trimmed) }) else {
      return Fold.solution("\(label), which may quote a solution", content)
    }
    return "<details><summary>\(label)</summary>\n\(content)</details>"
  }

  private func markup(of bug: Bug, of lesson: Lesson, beside file: AnnotatedFile) -> Markup {
    let lines = bug.edits.flatMap { edit in
      (edit.file == file.name ? [] : ["In \(edit.file):"])
        + Alignment(edit.find.linesWithoutMarkers, edit.replacement.linesWithoutMarkers).rows.map(\.diffLine)
    }
    let run: Markup =
      bugIndex?.page(of: bug).map { "<a href=\"\($0)\">View a failing run</a>" }
      ?? "To reproduce it: <code>swift run lab bugs \(lesson.number) \(bug.id)</code>"
    return """
      <p id="bug-\(bug.id)"><strong>\(bug.id): \(bug.name).</strong> \(bug.explanation ?? "") \(run)</p>
      \(DiffMarkup(lines: lines).markup)
      """
  }
}

extension String {
  /// The lines without hole markers.
  var linesWithoutMarkers: [String] { lines.filter { !HoleMarkers.isMarker($0) }.map { String($0) } }
}

extension Markup {
  /// Joins pieces with commas.
  static func listed(_ pieces: [Markup]) -> Markup { Markup(stringLiteral: pieces.map(\.text).joined(separator: ", ")) }
}
