import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The submission supervisor", .deadline)
struct SupervisorTests {
  /// The output of a shell script under a supervisor that allows 4096 MiB of memory and `maxTasks` processes.
  private func output(of script: String, maxTasks: Int = 1000) throws -> String {
    try withCheckout(of: []) { folder in
      let program = builtProgram("grader")
      let file = folder.url("output.txt")
      let child = ChildProcess(
        program: program, arguments: [Supervisor.name, "4096", "\(maxTasks)", "/bin/sh", "-c", script],
        output: .file(file))
      _ = try child.run()
      return try String(contentsOf: file, encoding: .utf8)
    }
  }

  // macOS has no subreapers and no control groups.
  #if os(Linux)
    @Test("a program's descendants are terminated with it, including orphans", .requires("setsid"))
    func terminatesDescendants() throws {
      let orphanPID = try #require(Int32(try output(of: "(setsid sleep 4243 & echo $!)").trimmed))
      #expect(kill(orphanPID, 0) == -1)
    }

    @Test(
      "the kernel limits the number of processes",
      .enabled(if: FileManager.default.isWritableFile(atPath: "/sys/fs/cgroup/pids"), "cannot create control groups"))
    func limitsProcesses() throws {
      let script = "cat /proc/self/cgroup; for i in $(seq 60); do sleep 4243 & done; echo started"
      let text = try output(of: script, maxTasks: 30)
      #expect(text.contains("fork") && !text.contains("started"), "\(text)")
      // Other graders on this machine have cgroups too, so check only that this one was removed.
      let group = try #require(text.firstMatch(of: /:pids:(.*raftlabs-\d+)/)?.1, "\(text)")
      #expect(!FileManager.default.fileExists(atPath: "/sys/fs/cgroup/pids\(group)"))
    }
  #endif
}
