import Console

// Each of the student's own tests runs in a process of its own, so it cannot influence the course's tests.

extension SuiteRunner {
  /// Creates a runner for a finished build that may contain the student's own tests.
  package init(findingOwnTestsIn build: SuiteBuild, terminal: Terminal) throws {
    self.init(build: build, terminal: terminal)
    let files = try OwnTestFiles(of: build.lesson, in: build.package)
    guard files.hasTests else { return }
    let list = build.scratch.appending(path: "list.txt")
    let child = try build.launcher().child(
      running: ["--list-tests"], environment: build.environment, output: .file(list))
    guard try child.run() == .exited(0) else {
      throw CommandError.environment("cannot list the tests; see \(list.path)")
    }
    let module = build.testTarget + "."
    let names = try String(contentsOf: list, encoding: .utf8).lines.filter { $0.hasPrefix(module) }
      .map { Self.testName(in: $0.dropFirst(module.count)) }
    ownTests = Set(names).subtracting(files.courseTests).sorted()
  }

  /// Removes the parameters from an identifier such as `MyTests/votes(servers:)`.
  private static func testName(in identifier: Substring) -> String {
    String(identifier[..<(identifier.lastIndex(of: "(") ?? identifier.endIndex)])
  }

  /// Returns the student's tests that the name of a test or a suite selects, or all of them if it is nil.
  package func ownTests(matching name: String?) -> [String] {
    name.map { name in ownTests.filter { $0 == name || $0.hasPrefix("\(name)/") } } ?? ownTests
  }

  /// Runs the student's chosen tests.
  package func runOwnTests(_ request: RunRequest) throws -> [TestResult] {
    defer { terminal.endProgress() }
    return try ownTests(matching: request.only).flatMap { test in
      var single = request
      single.only = test
      single.outputFile = "own-test.txt"
      terminal.progress("your test \(test)")
      let process = try runProcess(single)
      try merge([single.outputFile], into: request.outputFile, appending: true)
      guard process.results.isEmpty else { return process.results }
      guard process.exitStatus == .exited(0) else {
        let termination = Termination(kind: .exited, reason: "ended before the test could start: \(process.outputTail)")
        return [TestResult(test: test, title: "", points: 0, section: "", termination: termination)]
      }
      terminal.printStatus("Skipped \(test), which is disabled.")
      return []
    }
  }
}

extension SuiteBuild {
  /// Builds the suite. If only the student's own tests do not compile, it builds the course's tests without them.
  ///
  /// - Parameter isOptional: whether a build without the student's tests is of any use.
  /// - Returns: the errors that prevent a build, and the errors in tests that were left out.
  package mutating func build(
    ownTestsAreOptional isOptional: Bool, on terminal: Terminal
  ) throws -> (errors: CompilerOutput?, ownTestErrors: CompilerOutput?) {
    guard let output = try build(on: terminal) else { return (nil, nil) }
    let paths = try OwnTestFiles(of: lesson, in: package).paths
    guard isOptional, !paths.isEmpty, output.files.allSatisfy({ $0.hasPrefix(lesson.testFolder + "/") }) else {
      return (output, nil)
    }
    excludedFiles = paths
    terminal.printStatus("Building again without your own tests …")
    return try build(on: terminal).map { ($0, nil) } ?? (nil, output)
  }
}
