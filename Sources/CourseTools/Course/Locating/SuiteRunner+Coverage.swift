import Console
import Foundation

extension SuiteRunner {
  /// The program of the tests that have just run. Nil if the lessons are not instrumented.
  package func instrumentedProgram() throws -> InstrumentedProgram? {
    try build.counterProfile.map { try InstrumentedProgram(testCode, profile: $0, toolchain: build.toolchain) }
  }

  private var testCode: URL { program ?? build.folder.testCode(of: build.testTarget) }

  /// The map for the tests that have just run. Nil if the lessons are not instrumented.
  package func counterMap() throws -> CounterMap? {
    guard let profile = build.counterProfile else { return nil }
    let map = try CounterMap(profile: profile, program: testCode, toolchain: build.toolchain)
    if map == nil {
      terminal.printStatus("Warning: the code coverage could not be read, so the report names no functions.")
    }
    return map
  }
}
