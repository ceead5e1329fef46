import CompilerDriver
import Console
import Course
import Foundation
import KnownBugs

/// `lab bugs --check`: checks that every known bug is unique, applies and compiles, without running tests.
struct BugsCheck {
  let request: BugsRequest
  let context: Context

  private var terminal: Terminal { context.terminal }

  /// An error in one bug file.
  struct BugFileError: Equatable, Encodable {
    let file: String
    let message: String
  }

  /// The JSON output for one lesson.
  struct Document: Encodable {
    let lesson: Int
    let bugs: Int
    let faults: [BugFileError]
  }

  func run() throws -> Bool {
    var documents: [Document] = []
    for (built, lessons) in Self.builds(for: request.lessons) {
      terminal.printStatus("Building lesson \(built.number) and its dependencies …")
      let baseline = try BaselineBuild(Zoo(lesson: built, checkout: context.checkout), on: terminal)
      for lesson in lessons {
        let document = try check(lesson, against: baseline)
        documents.append(document)
        if request.format == .text { try terminal.printLine(Self.summary(of: document)) }
      }
    }
    if request.format == .json { try terminal.printLine(documents.json()) }
    let count = documents.reduce(0) { $0 + $1.faults.count }
    if request.format == .text, documents.count > 1 {
      try terminal.printLine(
        "\n\(counted(documents.reduce(0) { $0 + $1.bugs }, "bug")) checked, \(counted(count, "error")) found")
    }
    return count == 0
  }

  /// Chooses the lessons to build, each with the lessons to check against that build. A build includes the lesson's
  /// dependencies, so the one with the most dependencies comes first.
  static func builds(for lessons: [Lesson]) -> [(built: Lesson, lessons: [Lesson])] {
    guard let built = lessons.max(by: { $0.stack.count < $1.stack.count }) else { return [] }
    return [(built, lessons.filter(built.stack.contains))] + builds(for: lessons.filter { !built.stack.contains($0) })
  }

  private static func summary(of document: Document) -> String {
    let errors = document.faults.isEmpty ? "all compile" : counted(document.faults.count, "error")
    return "Lesson \(document.lesson): \(counted(document.bugs, "bug")), \(errors)"
  }

  private func check(_ lesson: Lesson, against baseline: BaselineBuild) throws -> Document {
    let zoo = Zoo(lesson: lesson, checkout: context.checkout)
    let entries = try request.selected(from: try zoo.entries(), of: lesson)
    let unreadable = entries.compactMap { entry in
      if case .failure(let error) = entry.bug { BugFileError(of: entry, error) } else { nil }
    }
    let duplicates = try Self.duplicates(among: entries, in: zoo)
    try report(unreadable + duplicates)
    let queue = WorkQueue<BugGroup, [BugFileError]>(BugGroup.groups(of: entries, in: zoo)) { [terminal] group, errors in
      terminal.progress(group.entries.map(\.id).joined(separator: " "))
      try report(errors)
    }
    let compilers = (1...request.jobs).map(baseline.compiler)
    let broken = try queue.run(with: compilers) { compiler, group in try Self.errors(in: group, zoo, &compiler) }
    terminal.endProgress()
    return Document(lesson: lesson.number, bugs: entries.count, faults: unreadable + duplicates + broken.joined())
  }

  /// The entries that produce the same code as another bug of their lesson, apart from spacing and comments.
  static func duplicates(among entries: [Zoo.Entry], in zoo: Zoo) throws -> [BugFileError] {
    let bugs = try zoo.entries().compactMap { try? $0.bug.get() }
    let groups = try Dictionary(grouping: bugs) {
      try zoo.edited($0).mapValues { Tokenizer.tokens(of: $0).map(\.text) }
    }
    let duplicateIDs = groups.values.filter { $0.count > 1 }.map { $0.map(\.id) }
    return entries.compactMap { entry in
      guard let others = duplicateIDs.first(where: { $0.contains(entry.id) })?.filter({ $0 != entry.id }) else {
        return nil
      }
      let message = "\(entry.id) makes the same edit as \(listed(others)); keep only one of them"
      return BugFileError(file: entry.path, message: message)
    }
  }

  private func report(_ errors: [BugFileError]) throws {
    guard request.format == .text, !errors.isEmpty else { return }
    terminal.endProgress()
    for fault in errors { try terminal.printLine("\(fault.file): \(fault.message)") }
  }

  /// The bugs of a group that do not compile. If the group does not compile, each half is compiled alone.
  private static func errors(in group: BugGroup, _ zoo: Zoo, _ compiler: inout ModuleCompiler) throws -> [BugFileError]
  {
    do {
      try compiler.check(group.texts)
      return []
    } catch BuildFailure.errors(let output) where group.entries.count == 1 {
      let entry = group.entries[0]
      return [BugFileError(file: entry.path, message: "\(entry.id) does not compile\n\(output)")]
    } catch BuildFailure.errors {
      let half = group.entries.count / 2
      let halves = [group.entries.prefix(half), group.entries.dropFirst(half)]
      let groups = halves.flatMap { BugGroup.groups(of: Array($0), in: zoo) }
      return try groups.flatMap { try errors(in: $0, zoo, &compiler) }
    }
  }
}

extension BugsCheck.BugFileError {
  /// A bug that could not be loaded.
  fileprivate init(of entry: Zoo.Entry, _ error: CommandError) {
    // The error may already start with the file's path.
    let prefix = "\(entry.path): "
    let message = error.message.hasPrefix(prefix) ? error.message.dropFirst(prefix.count) : error.message[...]
    self.init(file: entry.path, message: String(message))
  }
}
