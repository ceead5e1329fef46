import Console
import Course
import Foundation

/// Plays one edit after the other: compiles it, links it into a test program of its own, and runs the suite.
struct BugRunner: Sendable {
  /// What came of the tests.
  enum Outcome {
    case doesNotCompile(CompilerOutput)
    case played([TestResult])
  }

  let base: ZooBase
  /// Nil on a system on which the tests are no program of their own.
  let linker: Linker?
  /// All tests of the lesson by their names, and those that are run before the others.
  let tests: [String: KnownMistakes.Kind]
  let quickTests: [String]
  var compiler: ModuleCompiler

  private var lesson: Lesson { base.build.lesson }

  /// On which tests an edit is played.
  enum Extent {
    /// One after the other, until a failing one is enough.
    case untilEnough
    /// On all that do not depend on chance, and on the others if no failing one of these is enough. What is shown first
    /// of a failure, and what is known of a mistake, comes from them.
    case allScripts
  }

  /// Puts these texts in the place of files of the package, and runs tests.
  ///
  /// - Parameters:
  ///   - texts: the texts, by the path of the file in the package.
  ///   - likely: the tests that are run before all others, because one of them may be enough.
  ///   - isEnough: whether the other tests need not be run, after this one has failed.
  mutating func play(
    _ texts: [String: String], on extent: Extent = .untilEnough, likely: [String] = [],
    until isEnough: @escaping @Sendable (TestResult) -> Bool
  ) throws -> Outcome {
    let isLast = extent == .untilEnough ? isEnough : nil
    guard let linker else { return try playInPackage(texts, until: isLast) }
    let program = compiler.folder.appending(path: "tests")
    switch try compiler.compile(texts) {
    case .broken(let output): return .doesNotCompile(output)
    case .compiled(let objects): try linker.link(objects, to: program)
    }
    let build = try SuiteBuild(ofCopy: base.build.package, lesson: lesson, scratch: compiler.folder)
    let runner = SuiteRunner(build: build, terminal: .silent, program: program)
    var results: [TestResult] = []
    // A process starts in no time, so the tests that take long are left for an edit that the others do not notice.
    let certain = tests.keys.filter { tests[$0] != .random || likely.contains($0) }
    for group in extent == .allScripts ? [certain, nil] : [likely, quickTests, nil] {
      var choice = SuiteRunner.Choice(isEnough: isLast)
      choice.skipped = results.map(\.test)
      choice.among = group?.filter { !choice.skipped.contains($0) }
      if choice.among?.isEmpty == true { continue }
      results += try runner.run(choice).results
      if results.contains(where: { !$0.passed && isEnough($0) }) { return .played(lesson.inOrder(results)) }
    }
    // That no test notices an edit is true only when every test was run.
    let played = Set(results.map(\.test))
    guard let missing = tests.keys.filter({ !played.contains($0) }).min() else {
      return .played(lesson.inOrder(results))
    }
    throw CommandError.environment("the tests of lesson \(lesson.number) ended before \(missing) was run")
  }

  /// The way of a system on which the tests are no program of their own: the copy of the package is built and tested.
  private func playInPackage(
    _ texts: [String: String], until isEnough: (@Sendable (TestResult) -> Bool)?
  ) throws -> Outcome {
    let package = Checkout(root: base.build.package)
    let originals = try texts.map { (path: $0.key, text: try package.text(of: $0.key)) }
    defer { for (path, text) in originals { try? package.bring(text, to: path) } }
    for (path, text) in texts { try package.bring(text, to: path) }
    if let output = try base.build.build(on: .silent) { return .doesNotCompile(output) }
    let runner = SuiteRunner(build: base.build, terminal: .silent)
    return .played(lesson.inOrder(try runner.run(SuiteRunner.Choice(isEnough: isEnough)).results))
  }
}
