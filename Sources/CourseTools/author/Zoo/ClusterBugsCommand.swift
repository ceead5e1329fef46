import CompilerDriver
import Console
import Course
import Foundation
import KnownBugs

/// `lab bugs cluster`: checks that each known bug in the real cluster fails the test that it names.
struct ClusterBugsCommand {
  /// The IDs of the selected bugs; empty for all.
  let only: [String]

  init(parsing rawArguments: ArraySlice<String>) throws {
    only = try Arguments(rawArguments, of: BugsRequest.name).operands
  }

  func run(in context: Context) throws -> Bool {
    let (checkout, terminal) = (context.checkout, context.terminal)
    let bugs = try selected(from: try ClusterBug.all(in: checkout))
    let interrupts = Interrupts.block()
    defer { interrupts.unblock() }
    let folder = try checkout.makeFolder(".build/lab/zoo/cluster")
    let caught = try FolderLock.withLock(folder, on: terminal) {
      terminal.printStatus("Building the tests …")
      var tests = try ClusterTests(of: checkout, in: Folder(folder), on: terminal)
      if let failing = try Set(bugs.map(\.test)).sorted().first(where: { try !tests.passes($0) }) {
        let targets = ClusterTests.targets.joined(separator: ", ")
        throw CommandError.failed("\(failing) does not exist, or fails even without a bug (searched: \(targets))")
      }
      return try bugs.count { known in
        let isCaught = try !tests.passes(known.test, with: known.texts)
        let id = terminal.styled(known.bug.id.padded(to: 4), isCaught ? .green : .red)
        try terminal.printLine("\(id)  \(known.bug.name)\n      \(isCaught ? "caught" : "NOT caught") by \(known.test)")
        return isCaught
      }
    }
    try terminal.printLine("\n\(caught) of \(counted(bugs.count, "bug")) caught")
    return caught == bugs.count
  }

  private func selected(from all: [ClusterBug]) throws -> [ClusterBug] {
    let names = all.map(\.bug.id)
    guard !names.isEmpty else { throw CommandError.usage("there are no bugs in \(ClusterBug.folder)") }
    if let id = only.first(where: { !names.contains($0) }) {
      throw CommandError.usage("the cluster has no bug \"\(id)\"; the bugs are \(names.joined(separator: ", "))")
    }
    return all.filter { only.isEmpty || only.contains($0.bug.id) }
  }
}

/// The test executables that catch the cluster's bugs. The package's own files are not modified.
private struct ClusterTests {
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
