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
      var tests = try PackageTests(of: checkout.root, in: folder, on: terminal)
      try tests.edit([:])
      if let failing = try Set(bugs.map(\.test)).sorted().first(where: { try !tests.passes($0) }) {
        throw CommandError.failed("\(failing) does not exist, or fails even without a bug")
      }
      return try bugs.count { known in
        try tests.edit(known.texts)
        let isCaught = try !tests.passes(known.test)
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

/// The package's test executable, relinked with edited files. The package's own files are not modified.
private struct PackageTests {
  private var compiler: ModuleCompiler
  private let linker: Linker

  private var program: URL { compiler.folder.appending(path: "tests") }

  init(of package: URL, in folder: URL, on terminal: Terminal) throws {
    let environment = PackageBuild.inheritedEnvironment.merging(["RAFTLABS_MINE": ""]) { $1 }
    let build = try PackageBuild(
      of: package, in: BuildFolder(package.appending(path: ".build")), environment: environment)
    if let output = try build.run(["--build-tests"], on: terminal) {
      throw CommandError.failed("the tests do not compile:\n\(output.summary)")
    }
    let plan = try CompilePlan(parsing: try build.folder.plan())
    compiler = ModuleCompiler(plan: plan, package: package.resolvingSymlinksInPath(), folder: folder)
    linker = try Linker(of: plan, in: folder)
  }

  mutating func edit(_ texts: [String: String]) throws {
    switch try compiler.compile(texts) {
    case .compiled(let objects): try linker.link(objects, to: program)
    case .broken(let output): throw CommandError.failed("a bug does not compile:\n\(output.summary)")
    }
  }

  func passes(_ test: String) throws -> Bool {
    let arguments = ["--testing-library", "swift-testing", "--filter", "\\.\(test)\\("]
    let output = compiler.folder.appending(path: "output.txt")
    // Run the tests at full size, because a sample may miss the case that exposes the bug.
    let environment = ProcessInfo.processInfo.environment.merging(["RAFTLABS_FULL_SIZE": "1"]) { $1 }
    let child = ChildProcess(program: program, arguments: arguments, environment: environment, output: .file(output))
    return try child.run() == .exited(0)
  }
}
