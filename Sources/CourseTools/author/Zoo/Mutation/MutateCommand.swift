import Console
import Course
import Foundation
import KnownBugs

/// `lab mutate`: which mechanical edits of a lesson's solution does its suite miss?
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

  /// Lists the mutations, and plays none.
  func list() throws -> Bool {
    let mutants = try mutants()
    for mutant in mutants { try terminal.say(Self.text(of: mutant)) }
    try terminal.say("\n\(counted(mutants.count, "edit"))")
    return true
  }

  func run() throws -> Bool {
    let mutants = try mutants()
    let survivors = try context.checkout.survivors(of: request.lesson)
    let results = zip(mutants, try play(mutants, survivors)).filter { isJudged($0.0) }
    let report = MutationReport(
      lesson: request.lesson, mutants: results.map(\.0), fates: results.map(\.1), survivors: survivors,
      areAll: request.sample == nil && request.kind == nil && request.files.isEmpty)
    switch request.format {
    case .json: try terminal.say(report.document.json())
    case .text: try terminal.say(report.text)
    }
    return report.isGood
  }

  /// Whether the tests should notice a mutation. What they miss in the files of earlier lessons is not their business,
  /// unless it is asked for.
  private func isJudged(_ mutant: Mutant) -> Bool { !request.writes || !mutant.file.hasPrefix("../") }

  /// The mutations that are asked for, in the order of files and lines.
  private func mutants() throws -> [Mutant] {
    let folder = request.lesson.sourceFolder
    let all = context.checkout.files(in: folder, endingIn: ".swift")
    for file in request.files where !context.checkout.exists(zoo.path(of: file)) {
      throw CommandError.usage("there is no \(file) in \(folder); there are \(all.joined(separator: ", "))")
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

  /// The files of earlier lessons in which this lesson has known bugs. Its students can make mistakes there, too.
  private func earlierFiles() throws -> [String] {
    let edited = try zoo.entries().flatMap { try $0.bug.get().edits.map(\.file) }
    return Set(edited).sorted().filter { file in
      file.hasPrefix("../") && Lesson.all.contains { zoo.path(of: file).hasPrefix($0.sourceFolder + "/") }
    }
  }

  /// What came of a mutation.
  private struct Played {
    let fate: MutantFate
    /// What is known from it about mistakes in the same function.
    var mistake: KnownMistakes.Mistake?
  }

  private func play(_ mutants: [Mutant], _ survivors: Survivors) throws -> [MutantFate] {
    terminal.note("Building the package for lesson \(request.lesson.number) …")
    let base = try ZooBase(zoo, on: terminal)
    let players = try base.players(request.jobs, terminal)
    let catchers = KillingTestCache(of: "mutations", in: request.lesson, of: context.checkout)
    // What was found out is of use also if a later edit cannot be played.
    defer { try? catchers.save() }
    let queue = WorkQueue<Mutant, Played>(mutants) { try show($0, $1.fate, survivors) }
    let played = try queue.run(with: players) { (player: inout BugRunner, mutant) in
      try play(mutant, with: &player, catchers)
    }
    terminal.endProgress()
    if request.writes {
      let known = KnownMistakes(played.compactMap(\.mistake), kinds: players[0].tests)
      try context.checkout.write(known.text, to: KnownMistakes.file(of: request.lesson, from: .edits))
    }
    return played.map(\.fate)
  }

  private func play(_ mutant: Mutant, with player: inout BugRunner, _ catchers: KillingTestCache) throws -> Played {
    let (file, edit) = (mutant.file, "\(mutant.file):\n\(mutant.mutation.edit)")
    let texts = [zoo.path(of: file): mutant.mutation.text]
    let likely = catchers.likely(for: edit, in: file)
    let extent = request.writes ? BugRunner.Extent.allScripts : .untilEnough
    switch try player.play(texts, on: extent, likely: likely, until: { _ in true }) {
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

  /// Shows a survivor that is not explained.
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

/// What became of a mutation.
enum MutantFate: Equatable, Sendable {
  case doesNotCompile
  case killed(by: String)
  case survived
}
