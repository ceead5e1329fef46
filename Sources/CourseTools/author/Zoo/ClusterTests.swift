import CompilerDriver
import Console
import Course
import Foundation

/// The test executables that catch the cluster's bugs. The package's own files are not modified.
struct ClusterTests {
  static let targets = ["ClusterTests", "FileDiskTests", "WireTests", "PersistenceLab"]

  private let build: ModuleBuild
  private var compiler: ModuleCompiler

  init(of package: Checkout, in folder: Folder, on terminal: Terminal) throws {
    let environment = PackageBuild.inheritedEnvironment.merging(["RAFTLABS_MINE": ""]) { $1 }
    build = try ModuleBuild(Self.targets, of: package, environment: environment, in: folder.subfolder("modules"))
    try build.update(on: terminal) { .failed("the tests do not compile:\n\($0)") }
    compiler = ModuleCompiler(above: build, of: package, in: folder)
  }

  /// Runs a test, such as `DiskTests/durability`, with the given contents in place of the package's files.
  mutating func passes(_ test: String, with texts: [String: String] = [:]) throws -> Bool {
    guard let main = try module(of: test) else { return false }
    let program = texts.isEmpty ? build.program(main.name) : compiler.folder.url("tests")
    do {
      if !texts.isEmpty { try compiler.build(main, with: texts, to: program) }
    } catch BuildFailure.errors(let errors) {
      throw CommandError.failed("a bug does not compile:\n\(errors)")
    }
    let arguments = ["--testing-library", "swift-testing", "--filter", "\\.\(test)\\("]
    let output = compiler.folder.url("output.txt")
    // Run the tests at full size, because a sample may miss the case that exposes the bug.
    let environment = ProcessInfo.processInfo.environment.merging(["RAFTLABS_FULL_SIZE": "1"]) { $1 }
    let child = ChildProcess(program: program, arguments: arguments, environment: environment, output: .file(output))
    return try child.run() == .exited(0)
  }

  private func module(of test: String) throws -> Module? {
    let suite = "struct \(test.prefix { $0 != "/" }) "
    return try Self.targets.map(build.module).first { module in
      try module.sources.contains { try String(contentsOfFile: $0, encoding: .utf8).containsBytes(suite) }
    }
  }
}
