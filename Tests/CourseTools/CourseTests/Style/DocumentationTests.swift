import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Documentation", .deadline)
struct DocumentationTests {
  private static let checkout = Checkout.repository
  private static let documents =
    ["README.md", "Sources/README.md"]
    + [".github", "Notes", "Labs"].flatMap(checkout.files(below:)).filter { $0.hasSuffix(".md") }

  private var checkout: Checkout { Self.checkout }

  /// The anchors that GitHub generates for a document's headings.
  private func anchors(of path: String) throws -> [String] {
    try checkout.text(of: path).lines.filter { $0.hasPrefix("#") }.map { heading in
      heading.drop { $0 == "#" }.trimmed.lowercased().filter { $0.isLetter || $0.isNumber || " -_".contains($0) }
        .replacing(" ", with: "-")
    }
  }

  /// The arguments of each `lab` command in a document's code blocks and inline code.
  private func labCommands(in path: String) throws -> [[String]] {
    let pieces = try checkout.text(of: path).replacing("\\\n", with: " ").split(separator: "```")
    let code = pieces.enumerated().flatMap { index, piece -> [Substring] in
      let isCodeBlock = !index.isMultiple(of: 2)
      if isCodeBlock { return piece.split(separator: "\n") }
      let spans = piece.split(separator: "`", omittingEmptySubsequences: false).enumerated()
      let inlineCode = spans.filter { !$0.offset.isMultiple(of: 2) }
      return inlineCode.map { $0.element.replacing("\n", with: " ") }
    }
    return code.filter { $0.containsBytes("lab ") }.compactMap { line in
      line.firstMatch(of: /(?:^|swift run |&& )lab ([^#|>&;]*)/).map { $0.1.split(separator: " ").map(String.init) }
    }
  }

  @Test("relative links lead to existing files and headings")
  func links() throws {
    for path in Self.documents {
      for link in MarkdownLink.all(in: try checkout.text(of: path), at: path) {
        try #require(checkout.exists(link.path), "\(path): \(link.source)")
        if let anchor = link.anchor { #expect(try anchors(of: link.path).contains(anchor), "\(path): \(link.source)") }
      }
    }
  }

  @Test("links are resolved from the file that contains them")
  func resolvesLinks() {
    let text = "[a](../x.md#y), [b\nc](./d), [e](#f), [g](https://raft.github.io), [h](../../../i)"
    let links = MarkdownLink.all(in: text, at: "Notes/guides/z.md")
    #expect(links.map(\.path) == ["Notes/x.md", "Notes/guides/d", "Notes/guides/z.md", "../i"])
    #expect(links.map(\.anchor) == ["y", nil, "f", nil])
  }

  @Test("each lesson's lecture note has figures, which have alternative text and appear only where they are handed out")
  func figures() throws {
    var figuresByDocument: [String: Set<String>] = [:]
    for path in Self.documents {
      let text = try checkout.text(of: path)
      for link in MarkdownLink.all(in: text, at: path) where link.path.hasPrefix(Lesson.figureFolder + "/") {
        #expect(text.contains("\n\n!\(link.source)\n\n") && link.label.count > 40, "\(path): \(link.source)")
        let lesson = Lesson.all.first { [$0.note, $0.handout].contains(path) }
        #expect(link.path.hasPrefix("\(Lesson.figureFolder)/\(lesson?.number ?? 0)-"), "\(path): \(link.path)")
        figuresByDocument[path, default: []].insert(link.path)
      }
    }
    #expect(Lesson.all.filter { figuresByDocument[$0.note, default: []].count < 2 }.map(\.number) == [])
    #expect(Set(figuresByDocument.values.joined()) == Set(checkout.files(below: Lesson.figureFolder)))
  }

  @Test("figures share one style, and need no other file")
  func figureStyle() throws {
    let figures = try checkout.files(below: Lesson.figureFolder).map { (path: $0, svg: try checkout.text(of: $0)) }
    let style = try #require(figures.first?.svg.firstMatch(of: /<style>[^<]+<\/style>/)).0
    #expect(style.contains("prefers-color-scheme:dark"))
    for (path, svg) in figures {
      #expect(svg.contains(style) && svg.contains("<title>") && svg.contains("<rect class=\"page\""), "\(path)")
      #expect(!svg.contains(/<script|<image|href="[^#]/), "\(path)")
    }
  }

  @Test("each common question links to a scenario")
  func commonQuestions() throws {
    let path = "Notes/questions.md"
    for question in try checkout.text(of: path).split(separator: "\n## ").dropFirst() {
      let links = MarkdownLink.all(in: String(question), at: path)
      #expect(links.contains { $0.path.hasPrefix(ScenarioFile.folder + "/") }, "\(question.prefix(60))")
    }
  }

  @Test("Notes/README.md links to every guide, reference page and lecture note")
  func index() throws {
    let linked = MarkdownLink.all(in: try checkout.text(of: "Notes/README.md"), at: "Notes/README.md").map(\.path)
    let notes = Self.documents.filter { $0.hasPrefix("Notes/") && $0 != "Notes/README.md" }
    let unlinkedNotes = notes.filter { note in !linked.contains { note == $0 || note.hasPrefix($0 + "/") } }
    #expect(unlinkedNotes == [])
  }

  @Test("lab commands exist, and their options are in their help")
  func commands() throws {
    for path in Self.documents {
      for arguments in try labCommands(in: path) {
        guard let name = arguments.first, name != "help", name.first?.isLowercase == true else { continue }
        guard case .help(let help) = try Commands(in: checkout).invocation(of: ["help", name]) else { continue }
        let options = arguments.compactMap { $0.firstMatch(of: /^\[?(--[a-z-]+)/).map { String($0.1) } }
        let documented = Set(help.matches(of: /--[a-z-]+/).map { String($0.0) } + ["--help"])
        #expect(options.filter { !documented.contains($0) } == [], "\(path): lab \(arguments.joined(separator: " "))")
      }
    }
  }

  @Test("tests mentioned in documented commands exist")
  func namedTests() throws {
    // The CI stage `student` runs the examples of the guide to writing tests.
    let placeholders = ["TEST", "MyTests", "MyTests/isolatedLeader", "downtime"]
    for path in Self.documents {
      for arguments in try labCommands(in: path) where arguments.count > 2 {
        guard let lesson = Lesson.all.first(where: { "\($0.number)" == arguments[1] }) else { continue }
        let selected = zip(arguments, arguments.dropFirst()).filter { $0.0 == "--only" }.map(\.1)
        let tests = try arguments[0] == "search" ? checkout.presets(of: lesson) : checkout.pointsTable(of: lesson).tests
        let replayed = arguments[0] == "replay" ? [arguments[2]] : []
        for name in selected + replayed where !placeholders.contains(name) {
          #expect(
            tests.contains { $0 == name || $0.hasPrefix(name + "/") },
            "\(path): lab \(arguments.joined(separator: " "))")
        }
      }
    }
  }

  @Test("the Swift code in the guide to the byte-level API is quoted from the example package")
  func quotedCode() throws {
    let files = ["Sources", "Tests"].flatMap { checkout.files(below: "Tests/Support/Dependent/\($0)") }
    try expectSwiftBlocks(of: "Notes/guides/byte-api.md", in: files.map(checkout.text(of:)))
  }

  @Test("the README's hole is quoted from lab 1")
  func quotedHole() throws {
    // A student may have filled the hole in `Labs/`.
    let starterFiles = try LabFiles(lesson: Lesson.all[0], checkout: checkout).starterFiles()
    try expectSwiftBlocks(of: "README.md", in: starterFiles.map(\.text))
  }

  /// Expects every Swift code block of a document to occur in one of the texts, apart from its indentation.
  private func expectSwiftBlocks(of document: String, in texts: [String]) throws {
    func unindented(_ text: some StringProtocol) -> String {
      "\n" + String(text).lines.map { $0.trimmed + "\n" }.joined()
    }
    let sources = texts.map { unindented($0) }
    let blocks = try checkout.text(of: document).split(separator: "```swift\n").dropFirst()
    #expect(!blocks.isEmpty)
    for block in blocks {
      let code = unindented(block.split(separator: "\n```")[0])
      #expect(sources.contains { $0.contains(code) }, "no source file contains:\(code)")
    }
  }

  @Test("CI stages mentioned in the documentation exist")
  func stages() throws {
    for path in Self.documents {
      let stages = try checkout.text(of: path).matches(of: /\.ci\/run((?: [a-z][a-z0-9-]*)+)/)
        .flatMap { $0.1.split(separator: " ") }.filter { !["all", "soak"].contains($0) }
      #expect(stages.filter { !checkout.exists(".ci/stages/\($0).sh") } == [], "\(path)")
    }
  }
}
