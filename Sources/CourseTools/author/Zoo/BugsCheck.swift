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
      terminal.note("Building lesson \(built.number) and its dependencies …")
      let base = try BaselineBuild(Zoo(lesson: built, checkout: context.checkout), on: terminal)
      for lesson in lessons {
        let document = try check(lesson, against: base)
        documents.append(document)
        if request.format == .text { try terminal.say(Self.summary(of: document)) }
      }
    }
    if request.format == .json { try terminal.say(documents.json()) }
    let count = documents.reduce(0) { $0 + $1.faults.count }
    if request.format == .text, documents.count > 1 {
      try terminal.say(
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
    let faults = document.faults.isEmpty ? "all compile" : counted(document.faults.count, "error")
    return "Lesson \(document.lesson): \(counted(document.bugs, "bug")), \(faults)"
  }

  private func check(_ lesson: Lesson, against base: BaselineBuild) throws -> Document {
    let zoo = Zoo(lesson: lesson, checkout: context.checkout)
    let entries = try request.chosen(from: try zoo.entries(), of: lesson)
    let unreadable = entries.compactMap { entry in
      if case .failure(let problem) = entry.bug { BugFileError(of: entry, problem) } else { nil }
    }
    let duplicates = try Self.duplicates(among: entries, in: zoo)
    try tell(unreadable + duplicates)
    let queue = WorkQueue<BugGroup, [BugFileError]>(BugGroup.groups(of: entries, in: zoo)) { [terminal] group, faults in
      terminal.progress(group.entries.map(\.id).joined(separator: " "))
      try tell(faults)
    }
    let compilers = try (1...request.jobs).map { try base.compiler(number: $0) }
    let broken = try queue.run(with: compilers) { compiler, group in try Self.faults(in: group, zoo, &compiler) }
    terminal.endProgress()
    return Document(lesson: lesson.number, bugs: entries.count, faults: unreadable + duplicates + broken.joined())
  }

  /// The entries that produce the same code as another bug of their lesson, apart from spacing and comments.
  static func duplicates(among entries: [Zoo.Entry], in zoo: Zoo) throws -> [BugFileError] {
    let bugs = try zoo.entries().compactMap { try? $0.bug.get() }
    let groups = try Dictionary(grouping: bugs) {
      try zoo.edited($0).mapValues { Tokenizer.tokens(of: $0).map(\.text) }
    }
    let twins = groups.values.filter { $0.count > 1 }.map { $0.map(\.id) }
    return entries.compactMap { entry in
      guard let others = twins.first(where: { $0.contains(entry.id) })?.filter({ $0 != entry.id }) else { return nil }
      let message = "\(entry.id) makes the same edit as \(listed(others)); keep only one of them"
      return BugFileError(file: entry.path, message: message)
    }
  }

  private func tell(_ faults: [BugFileError]) throws {
    guard request.format == .text, !faults.isEmpty else { return }
    terminal.endProgress()
    for fault in faults { try terminal.say("\(fault.file): \(fault.message)") }
  }

  /// The bugs of a group that do not compile. If the group does not compile, each half is compiled alone.
  private static func faults(in group: BugGroup, _ zoo: Zoo, _ compiler: inout ModuleCompiler) throws -> [BugFileError]
  {
    guard let output = try compiler.check(group.texts) else { return [] }
    if group.entries.count == 1 {
      let entry = group.entries[0]
      return [BugFileError(file: entry.path, message: "\(entry.id) does not compile\n\(output.summary)")]
    }
    let half = group.entries.count / 2
    let halves = [group.entries.prefix(half), group.entries.dropFirst(half)]
    return try halves.flatMap { BugGroup.groups(of: Array($0), in: zoo) }.flatMap { try faults(in: $0, zoo, &compiler) }
  }
}

extension BugsCheck.BugFileError {
  /// A bug that could not be loaded.
  fileprivate init(of entry: Zoo.Entry, _ problem: CommandError) {
    // The error may already start with the file's path.
    let prefix = "\(entry.path): "
    let message = problem.message.hasPrefix(prefix) ? problem.message.dropFirst(prefix.count) : problem.message[...]
    self.init(file: entry.path, message: String(message))
  }
}
