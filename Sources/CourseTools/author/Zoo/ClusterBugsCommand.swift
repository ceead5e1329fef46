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
    let checkout = context.checkout
    let terminal = context.terminal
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
      return try bugs.count { clusterBug in
        let isCaught = try !tests.passes(clusterBug.test, with: clusterBug.texts)
        let id = terminal.styled(clusterBug.bug.id.padded(to: 4), isCaught ? .green : .red)
        try terminal.printLine(
          "\(id)  \(clusterBug.bug.name)\n      \(isCaught ? "caught" : "NOT caught") by \(clusterBug.test)")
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
