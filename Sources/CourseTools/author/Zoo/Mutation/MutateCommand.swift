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
  }

  /// Lists the mutations without testing them.
  func list() throws -> Bool {
    let mutants = try mutants()
    for mutant in mutants { try terminal.printLine(Self.text(of: mutant)) }
    try terminal.printLine("\n\(counted(mutants.count, "edit"))")
    return true
  }

  func run() throws -> Bool {
    let mutants = try mutants()
    let survivors = try context.checkout.survivors(of: request.lesson)
    let report = MutationReport(
      lesson: request.lesson, mutants: mutants, outcomes: try runMutants(mutants, survivors), survivors: survivors,
      isExhaustive: request.sample == nil && request.kind == nil && request.files.isEmpty)
    switch request.format {
    case .json: try terminal.printLine(report.document.json())
    case .text: try terminal.printLine(report.text)
    }
    return report.isSuccess
  }

  /// The selected mutations, sorted by file and line.
  private func mutants() throws -> [Mutant] {
    let folder = request.lesson.sourceFolder
    let all = context.checkout.swiftFiles(in: folder)
    for file in request.files where !context.checkout.exists(zoo.path(of: file)) {
      throw CommandError.usage("\(folder) has no file \(file); its files are \(all.joined(separator: ", "))")
    }
    let files = request.files.isEmpty ? all : request.files
    let mutants = try files.flatMap { file in
      let text = try context.checkout.text(of: zoo.path(of: file))
      let mutations = Mutator(text).mutations.filter { request.kind == nil || $0.kind == request.kind }
      return mutations.map { Mutant(file: file, mutation: $0) }
    }
    return request.sample?.select(mutants) ?? mutants
  }

  private func runMutants(_ mutants: [Mutant], _ survivors: Survivors) throws -> [MutantOutcome] {
    terminal.printStatus("Building the package for lesson \(request.lesson.number) …")
    let baseline = try BaselineBuild(zoo, on: terminal)
    let runners = try baseline.runners(request.jobs, terminal)
    let killingTests = KillingTestCache(of: "mutations", in: request.lesson, of: context.checkout)
    // Save the cache even if a later edit throws an error.
    defer { try? killingTests.save() }
    let queue = WorkQueue<Mutant, MutantOutcome>(mutants) { try show($0, $1, survivors) }
    let outcomes = try queue.run(with: runners) { (runner: inout BugRunner, mutant) in
      try runMutant(mutant, with: &runner, killingTests)
    }
    terminal.endProgress()
    return outcomes
  }

  private func runMutant(
    _ mutant: Mutant, with runner: inout BugRunner, _ killingTests: KillingTestCache
  ) throws -> MutantOutcome {
    let file = mutant.file
    let edit = "\(mutant.file):\n\(mutant.mutation.edit)"
    let texts = [zoo.path(of: file): mutant.mutation.text]
    let likely = killingTests.likelyTests(for: edit, in: file)
    switch try runner.runTests(texts, likely: likely, until: { _ in true }) {
    case .doesNotCompile: return .doesNotCompile
    case .completed(let results):
      let failing = results.filter { !$0.passed }.map(\.test)
      killingTests.record(failing.first, for: edit, in: file)
      return failing.first.map { .killed(by: $0) } ?? .survived
    }
  }

  /// Updates the progress line, and prints the mutation if it is an unexplained survivor.
  private func show(_ mutant: Mutant, _ outcome: MutantOutcome, _ survivors: Survivors) throws {
    terminal.progress("\(mutant.file):\(mutant.mutation.line)  \(mutant.mutation.kind)")
    let isExplained = survivors.reason(for: mutant.mutation, in: mutant.file) != nil
    guard outcome == .survived, !isExplained, request.format == .text else { return }
    terminal.endProgress()
    try terminal.printLine(Self.text(of: mutant))
  }

  static func text(of mutant: Mutant) -> String {
    "\(mutant.file):\(mutant.mutation.line): \(mutant.mutation.kind)\n\(mutant.mutation.edit)"
  }
}

/// The outcome of testing a mutation.
enum MutantOutcome: Equatable, Sendable {
  case doesNotCompile
  case killed(by: String)
  case survived
}
