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
    let (frames, root) = (Dictionary(uniqueKeysWithValues: zip(addresses, symbols)), build.package.path + "/")
    return stacks.reduce(into: [:]) { statements, stack in
      let packageFrames = stack.addresses.flatMap { frames[$0]?.frames ?? [] }.filter {
        $0.file.hasPrefix(root) && $0.line > 0
      }
      .map { CallStack.StackFrame(function: "", path: String($0.file.dropFirst(root.count)), line: $0.line) }
      statements[stack.test] = CallStack(packageFrames).testFrame?.location
    }
  }
}
