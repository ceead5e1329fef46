import Console
import Course
import KnownBugs

/// What breaks without a passage of the code: the known bugs that are made in it, and the tests that notice.
struct Breakages {
  /// The bugs in each file, with the line that each changes first.
  private let bugs: [String: [(bug: Bug, line: Int)]]
  private let mistakes: [KnownMistakes.Place: Set<String>]
  /// The recorded runs in which one of the bugs breaks a rule.
  let runs: [(bug: Bug, recording: String)]
  private let lesson: Lesson

  init(of lesson: Lesson, in checkout: Checkout) throws {
    self.lesson = lesson
    let zoo = Zoo(lesson: lesson, checkout: checkout)
    let all = try zoo.bugs().filter { $0.equivalence == nil }
    runs = try BrokenRun.all(of: lesson, in: checkout).compactMap { run in
      all.first { $0.id == run.bug }.map { ($0, run.recording) }
    }
    bugs = try Dictionary(grouping: all) { zoo.path(of: $0.edits[0].file) }
      .reduce(into: [:]) { places, file in
        let text = try checkout.text(of: file.key)
        places[file.key] = file.value.compactMap { bug in bug.edits[0].line(in: text).map { (bug, $0) } }
      }
    let known = try KnownMistakes(of: lesson, in: checkout).mistakes
    mistakes = Dictionary(known.map { ($0.place, $0.failing) }) { $0.union($1) }
  }

  func bugs(in passage: AnnotatedFile.Passage, of file: AnnotatedFile) -> [Bug] {
    bugs[file.path]?.filter { passage.lines.contains($0.line) }.map(\.bug) ?? []
  }

  /// The page of the run in which a bug breaks a rule; nil if no run was kept.
  func page(of bug: Bug) -> String? {
    runs.contains { $0.bug.id == bug.id } ? "bug-\(lesson.number)-\(bug.id).html" : nil
  }

  /// The tests that failed with at least one mistake in what the passage declares.
  func tests(of passage: AnnotatedFile.Passage, of file: AnnotatedFile) -> [String] {
    passage.declaration.flatMap { mistakes[KnownMistakes.Place(function: $0, file: file.name)] }?.sorted() ?? []
  }

  /// The shortest run in which a rule is broken.
  func run(breaking rule: Rule) -> (title: String, address: String)? {
    let shortest = runs.filter { $0.bug.breaks(rule.property.name) }.min {
      $0.recording.utf8.count < $1.recording.utf8.count
    }
    return shortest.flatMap { run in page(of: run.bug).map { (run.bug.name, $0) } }
  }

  /// The places of bugs that break a rule, with what is declared there.
  func places(of rule: Rule, in room: SourcePage) -> [(declaration: String, address: String)] {
    room.files.flatMap { file in
      file.passages.filter { passage in bugs(in: passage, of: file).contains { $0.breaks(rule.property.name) } }
        .map { ("\($0.declaration ?? "line \($0.line)") in \(file.name)", room.address(of: $0, in: file)) }
    }
  }
}
