import Console
import Course
import Foundation
import KnownBugs

/// `lab mutate`: runs mutation testing on a lesson's reference solution.
struct MutateCommand {
  let request: MutateRequest
  let context: Context

  private var terminal: Terminal { context.terminal }
  private var zoo: Zoo { Zoo(lesson: request.lesson, checkout: context.checkout) }

  /// A mutation of one file of the lesson.
  struct Mutant: Sendable {
    /// The file, within the lesson's sources.
    let file: String
    let mutation: Mutation
    /// The function that it changes; nil if it changes none.
    var function: String?
  }

  /// Lists the mutations without testing them.
  func list() throws -> Bool {
    let mutants = try mutants()
    for mutant in mutants { try terminal.say(Self.text(of: mutant)) }
    try terminal.say("\n\(counted(mutants.count, "edit"))")
    return true
  }

  func run() throws -> Bool {
    let mutants = try mutants()
    let survivors = try context.checkout.survivors(of: request.lesson)
    let results = zip(mutants, try runMutants(mutants, survivors)).filter { isJudged($0.0) }
    let report = MutationReport(
      lesson: request.lesson, mutants: results.map(\.0), fates: results.map(\.1), survivors: survivors,
      areAll: request.sample == nil && request.kind == nil && request.files.isEmpty)
    switch request.format {
    case .json: try terminal.say(report.document.json())
    case .text: try terminal.say(report.text)
    }
    return report.isGood
  }

  /// Whether a mutation counts toward the result. With `--write`, mutations in earlier lessons' files are only
  /// recorded.
  private func isJudged(_ mutant: Mutant) -> Bool { !request.writes || !mutant.file.hasPrefix("../") }

  /// The selected mutations, sorted by file and line.
  private func mutants() throws -> [Mutant] {
    let folder = request.lesson.sourceFolder
    let all = context.checkout.files(in: folder, endingIn: ".swift")
    for file in request.files where !context.checkout.exists(zoo.path(of: file)) {
      throw CommandError.usage("\(folder) has no file \(file); its files are \(all.joined(separator: ", "))")
    }
    let files = request.files.isEmpty ? all + (request.writes ? try earlierFiles() : []) : request.files
    let mutants = try files.flatMap { file in
      let text = try context.checkout.text(of: zoo.path(of: file))
      let mutations = Mutator(text).mutations.filter { request.kind ?? $0.kind == $0.kind }
      return mutations.map { mutation in
        Mutant(
          file: file, mutation: mutation, function: KnownMistakes.Place.function(at: mutation.line, in: text))
      }
    }
    return request.sample?.of(mutants) ?? mutants
  }

  /// The files of earlier lessons that this lesson's known bugs edit. Students can make mistakes in those files too.
  private func earlierFiles() throws -> [String] {
    let edited = try zoo.entries().flatMap { try $0.bug.get().edits.map(\.file) }
    return Set(edited).sorted().filter { file in
      file.hasPrefix("../") && Lesson.all.contains { zoo.path(of: file).hasPrefix($0.sourceFolder + "/") }
    }
  }

  /// The result of testing one mutation.
  private struct Played {
    let fate: MutantFate
    /// The mutation as a known mistake, if it was caught and is inside a function.
    var mistake: KnownMistakes.Mistake?
  }

  private func runMutants(_ mutants: [Mutant], _ survivors: Survivors) throws -> [MutantFate] {
    terminal.note("Building the package for lesson \(request.lesson.number) …")
    let base = try ZooBase(zoo, on: terminal)
    let runners = try base.runners(request.jobs, terminal)
    let catchers = KillingTestCache(of: "mutations", in: request.lesson, of: context.checkout)
    // Save the cache even if a later edit throws an error.
    defer { try? catchers.save() }
    let queue = WorkQueue<Mutant, Played>(mutants) { try show($0, $1.fate, survivors) }
    let played = try queue.run(with: runners) { (runner: inout BugRunner, mutant) in
      try runMutant(mutant, with: &runner, catchers)
    }
    terminal.endProgress()
    if request.writes {
      let known = KnownMistakes(played.compactMap(\.mistake), kinds: runners[0].tests)
      try context.checkout.write(known.text, to: KnownMistakes.file(of: request.lesson, from: .edits))
    }
    return played.map(\.fate)
  }

  private func runMutant(
    _ mutant: Mutant, with runner: inout BugRunner, _ catchers: KillingTestCache
  ) throws -> Played {
    let (file, edit) = (mutant.file, "\(mutant.file):\n\(mutant.mutation.edit)")
    let texts = [zoo.path(of: file): mutant.mutation.text]
    let likely = catchers.likely(for: edit, in: file)
    let extent = request.writes ? BugRunner.Extent.allScripts : .untilEnough
    switch try runner.runTests(texts, on: extent, likely: likely, until: { _ in true }) {
    case .doesNotCompile: return Played(fate: .doesNotCompile)
    case .played(let results):
      let failing = results.filter { !$0.passed }.map(\.test)
      catchers.note(failing.first, for: edit, in: file)
      guard let first = failing.first else { return Played(fate: .survived) }
      let name = String(file.split(separator: "/").last ?? "")
      let place = mutant.function.map { KnownMistakes.Place(function: $0, file: name) }
      return Played(fate: .killed(by: first), mistake: place.map { .init(place: $0, failing: Set(failing)) })
    }
  }

  /// Updates the progress line, and prints the mutation if it is an unexplained survivor.
  private func show(_ mutant: Mutant, _ fate: MutantFate, _ survivors: Survivors) throws {
    terminal.progress("\(mutant.file):\(mutant.mutation.line)  \(mutant.mutation.kind)")
    let isExplained = survivors.reason(for: mutant.mutation, in: mutant.file) != nil
    guard fate == .survived, !isExplained, isJudged(mutant), request.format == .text else { return }
    terminal.endProgress()
    try terminal.say(Self.text(of: mutant))
  }

  static func text(of mutant: Mutant) -> String {
    "\(mutant.file):\(mutant.mutation.line): \(mutant.mutation.kind)\n\(mutant.mutation.edit)"
  }
}

/// The outcome of testing a mutation.
enum MutantFate: Equatable, Sendable {
  case doesNotCompile
  case killed(by: String)
  case survived
}
