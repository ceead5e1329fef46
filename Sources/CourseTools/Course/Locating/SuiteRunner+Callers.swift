import Foundation

extension SuiteRunner {
  /// The output of `llvm-symbolizer` for one address. It has several frames if calls were inlined.
  private struct Symbol: Decodable {
    struct Frame: Decodable {
      let file: String
      let line: Int

      private enum CodingKeys: String, CodingKey {
        case file = "FileName"
        case line = "Line"
      }
    }

    let frames: [Frame]?

    private enum CodingKeys: String, CodingKey {
      case frames = "Symbol"
    }
  }

  /// Finds the statement of each test that led to its failed check, which is often in a helper or a checker.
  ///
  /// - Returns: the locations, by test. There are none if the toolchain has no `llvm-symbolizer`.
  package func failingStatements(of results: [TestResult]) throws -> [String: String] {
    let stacks = results.map { (test: $0.test, addresses: $0.shownFailure?.diagnosis?.callers ?? []) }
    let addresses = Set(stacks.flatMap(\.addresses)).sorted()
    let options = ["--obj=\((program ?? build.folder.testCode(of: build.testTarget)).path)", "--output-style=JSON"]
    guard !addresses.isEmpty, let symbolizer = try? build.toolchain.program("llvm-symbolizer"),
      let json = try ChildProcess.output(of: symbolizer, options + ["--functions=none"] + addresses.map { "\($0)" }),
      let symbols = try? JSONDecoder().decode([Symbol].self, from: Data(json.utf8))
    else { return [:] }
    let symbolsByAddress = Dictionary(uniqueKeysWithValues: zip(addresses, symbols))
    let shortener = PathShortener(build.package.root)
    return stacks.reduce(into: [:]) { statements, stack in
      // As one expression, this takes the type checker seconds of a student's first build.
      let frames: [Symbol.Frame] = stack.addresses.flatMap { symbolsByAddress[$0]?.frames ?? [] }
      let packageFrames = frames.compactMap { frame -> CallStack.StackFrame? in
        guard frame.line > 0, let path = shortener.relativePath(of: frame.file) else { return nil }
        return CallStack.StackFrame(function: "", path: path, line: frame.line)
      }
      statements[stack.test] = CallStack(packageFrames).testFrame?.location
    }
  }
}
