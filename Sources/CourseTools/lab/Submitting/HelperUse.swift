import Console
import Course

/// A lab's use of declarations that the student has added to earlier labs.
///
/// The reference solutions lack them, so the grader has to build the lab on the student's own earlier labs.
struct HelperUse {
  let lesson: Lesson
  /// The added declarations that the lab appears to use, in course order.
  private(set) var helpers: [(name: String, lab: Lesson)] = []

  init(by lesson: Lesson, in checkout: Checkout) throws {
    self.lesson = lesson
    let additions = try lesson.prerequisites.filter(checkout.hasLab).flatMap { lab in
      try Self.additions(to: lab, in: checkout).map { (declaration: $0, lab: lab) }
    }
    guard !additions.isEmpty else { return }
    let (code, starter) = try Self.editedCode(of: lesson, in: checkout)
    let imports = try checkout.sources(in: lesson.labFolder).flatMap(\.text.lines).filter { $0.contains("import ") }
    let ownNames = Set(LabDeclaration.all(in: code).map(\.name))
    let tokens = Tokenizer.tokens(of: code)
    let starterTokens = Tokenizer.tokens(of: starter)
    helpers = additions.filter { declaration, lab in
      imports.contains { $0.trimmed.hasSuffix(" \(lab.name)") } && !ownNames.contains(declaration.name)
        && declaration.useCount(in: tokens) > declaration.useCount(in: starterTokens)
    }.map { ($0.declaration.qualifiedName, $0.lab) }
  }

  /// The declarations that a lab offers to other modules, and its starter code does not. A new type stands for its
  /// members.
  private static func additions(to lab: Lesson, in checkout: Checkout) throws -> [LabDeclaration] {
    let (code, starter) = try editedCode(of: lab, in: checkout)
    guard mayAddDeclarations(code, to: starter) else { return [] }
    let given = LabDeclaration.all(in: starter)
    var added = LabDeclaration.all(in: code).filter(\.isVisible)
    for original in given {
      if let index = added.firstIndex(of: original) { added.remove(at: index) }
    }
    // An empty server omits the members that its protocols make optional, and that the reference solution has.
    let types = Set((added + (checkout.form(of: lab) == .open ? given : [])).map(\.name))
    return added.filter { !types.contains($0.owner) }
  }

  /// A quick test that spares most labs the parsing, which would slow down every `lab test`.
  private static func mayAddDeclarations(_ code: String, to starter: String) -> Bool {
    func visibleLines(in text: String) -> [Substring] {
      text.lines.filter { $0.containsBytes("public ") || $0.containsBytes("package ") }
    }
    let lines = visibleLines(in: code)
    return lines != visibleLines(in: starter) || lines.contains { $0.containsBytes(" extension ") }
  }

  /// The text of the files that the student has edited or added, and their text when they were handed out. Both are
  /// empty if the originals are unknown.
  private static func editedCode(of lab: Lesson, in checkout: Checkout) throws -> (code: String, starter: String) {
    let files = ((try? LessonFiles(of: lab, in: checkout))?.files ?? []).filter { $0.path.hasSuffix(".swift") }
    guard files.contains(where: { $0.text != nil }) else { return ("", "") }
    let edited = files.filter { $0.state != .untouched }
    let texts = try edited.filter { $0.state == .yours }.map {
      String(decoding: try checkout.bytes(of: $0.path), as: UTF8.self)
    }
    return (texts.joined(separator: "\n"), edited.compactMap(\.text).joined(separator: "\n"))
  }

  /// The earlier labs that declare the helpers.
  var labs: [Lesson] { Lesson.all.filter(helpers.map(\.lab).contains) }

  /// What the helpers mean for the mark; nil if there are none.
  var notice: String? {
    guard !helpers.isEmpty else { return nil }
    let names = helpers.prefix(3).map { "`\($0.name)`" } + (helpers.count > 3 ? ["\(helpers.count - 3) more"] : [])
    return "Lesson \(lesson.number) refers to \(listed(names)), which you added to \(labs.phrase). The reference"
      + " solutions lack that, so the grader will build this lab on your own earlier labs, whose mistakes can then"
      + " cost points here. To avoid that, move the code to \(lesson.labFolder)."
  }
}
