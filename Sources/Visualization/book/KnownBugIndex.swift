import Console
import Course
import KnownBugs

/// A lesson's known bugs, indexed by the passage of code that they change.
struct KnownBugIndex {
  /// The bugs in each file, with the first line that each one changes.
  private let bugs: [String: [(bug: Bug, line: Int)]]
  /// The recorded runs in which a bug violates a rule.
  let runs: [(bug: Bug, recording: String)]
  private let lesson: Lesson

  init(of lesson: Lesson, in checkout: Checkout) throws {
    self.lesson = lesson
    let zoo = Zoo(lesson: lesson, checkout: checkout)
    // A student repository has no zoo.
    let all = checkout.exists(lesson.zooFolder) ? try zoo.bugs().filter { $0.equivalence == nil } : []
    runs = try BrokenRun.all(of: lesson, in: checkout).compactMap { run in
      all.first { $0.id == run.bug }.map { ($0, run.recording) }
    }
    bugs = try Dictionary(grouping: all) { zoo.path(of: $0.edits[0].file) }
      .reduce(into: [:]) { locations, file in
        let text = try checkout.text(of: file.key)
        locations[file.key] = file.value.compactMap { bug in bug.edits[0].line(in: text).map { (bug, $0) } }
      }
  }

  var isEmpty: Bool { bugs.isEmpty }

  func bugs(in passage: AnnotatedFile.Passage, of file: AnnotatedFile) -> [Bug] {
    bugs[file.path]?.filter { passage.lines.contains($0.line) }.map(\.bug) ?? []
  }

  /// The address of each bug that the lesson's page shows, keyed by its ID.
  func addresses(in source: SourcePage) -> [String: String] {
    let shown = source.files.flatMap { file in file.passages.flatMap { bugs(in: $0, of: file) } }
    return shown.reduce(into: [:]) { $0[$1.id] = "\(source.name)#bug-\($1.id)" }
  }

  /// The page with the recorded run of a bug, or nil if there is no recording.
  func page(of bug: Bug) -> String? {
    runs.contains { $0.bug.id == bug.id } ? "bug-\(lesson.number)-\(bug.id).html" : nil
  }

  /// The shortest recorded run that violates a rule.
  func run(violating rule: Rule) -> (title: String, address: String)? {
    let shortest = runs.filter { $0.bug.breaks(rule.property.name) }.min {
      $0.recording.utf8.count < $1.recording.utf8.count
    }
    return shortest.flatMap { run in page(of: run.bug).map { (run.bug.name, $0) } }
  }

  /// The passages in which a known bug violates a rule.
  func locations(of rule: Rule, in source: SourcePage) -> [(declaration: String, address: String)] {
    source.files.flatMap { file in
      file.passages.filter { passage in bugs(in: passage, of: file).contains { $0.breaks(rule.property.name) } }
        .map { ("\($0.declaration ?? "line \($0.line)") in \(file.name)", source.address(of: $0, in: file)) }
    }
  }
}
