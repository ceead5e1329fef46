import Console
import Course
import Foundation
import KnownBugs

/// `lab bugs`
struct BugsRequest: Equatable {
  static let name = "bugs"

  /// The lessons whose bugs are meant.
  let lessons: [Lesson]
  /// The bugs that are named; all if none is.
  var only: [String] = []
  var sample: Sample?
  /// Whether the bugs are only compiled.
  var isCheck = false
  /// Whether all tests are run on each bug, also when one has caught it.
  var runsAll = false
  /// Whether the figures are written into Notes/guides/grading.md.
  var writes = false
  /// How many bugs are compiled and played at a time.
  var jobs = BugsRequest.processors
  var format = OutputFormat.text
}

extension BugsRequest {
  static var processors: Int { max(1, ProcessInfo.processInfo.activeProcessorCount) }

  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(
      words, of: Self.name, flags: ["--check", "--all", "--write"], values: ["--sample", "--jobs", "--format"])
    lessons = try arguments.operands.first.map { [try Lesson.named($0)] } ?? Lesson.all
    only = Array(arguments.operands.dropFirst())
    sample = try arguments.sample(of: "bug")
    guard only.isEmpty || sample == nil else {
      throw CommandError.usage("--sample chooses among all bugs, so it cannot be combined with names of bugs")
    }
    isCheck = arguments.has("--check")
    runsAll = arguments.has("--all")
    guard !isCheck || !runsAll else {
      throw CommandError.usage("--check runs no test, so it cannot be combined with --all")
    }
    writes = arguments.has("--write")
    guard !writes || !isCheck && only.isEmpty && sample == nil else {
      throw CommandError.usage("--write needs the results of all bugs, so it cannot be combined with a choice of them")
    }
    jobs = try arguments.number("--jobs", atLeast: 1, atMost: 64) ?? Self.processors
    format = try arguments.format()
  }

  func run(in context: Context) throws -> Bool {
    // An interrupt ends the children of all workers first, and then the command.
    let interrupts = Interrupts.hold()
    defer { interrupts.release() }
    for lesson in lessons { try context.require(lesson, from: .reference) }
    return try FolderLock.hold(context.checkout.makeFolder(".build/lab/zoo"), on: context.terminal) {
      isCheck
        ? try BugsCheck(request: self, context: context).run()
        : try BugsCommand(request: self, context: context).run()
    }
  }
}

extension BugsRequest {
  /// The bugs of a lesson that are asked for. A file that cannot be read has no identifier but the one in its name.
  func chosen(from entries: [Zoo.Entry], of lesson: Lesson) throws -> [Zoo.Entry] {
    let names = entries.map(\.id)
    for id in only where !names.contains(id) {
      let meant = Spelling.nearest(to: id, among: names).map { "did you mean \($0)?" }
      let known = "there are \(names.joined(separator: ", "))"
      throw CommandError.usage("there is no bug \"\(id)\" of lesson \(lesson.number); \(meant ?? known)")
    }
    if !only.isEmpty { return entries.filter { only.contains($0.id) } }
    guard let sample else { return entries }
    let chosen = sample.of(entries)
    guard !chosen.isEmpty else {
      throw CommandError.usage(
        "there are \(counted(entries.count, "bug")), so none of them is in the sample from \(sample.from)")
    }
    return chosen
  }
}
