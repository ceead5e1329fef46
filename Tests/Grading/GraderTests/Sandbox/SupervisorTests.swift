import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The submission supervisor", .deadline)
struct SupervisorTests {
  /// What a shell script prints under a supervisor.
  private func output(of script: String, tasks: Int = 1000) throws -> String {
    try withCheckout(of: []) { folder in
      let program = builtProgram("grader")
      let file = folder.url("output.txt")
      let child = ChildProcess(
        program: program, arguments: [Supervisor.name, "4096", "\(tasks)", "/bin/sh", "-c", script],
        output: .file(file))
      _ = try child.run()
      return try String(contentsOf: file, encoding: .utf8)
    }
  }

  // macOS has no subreapers and no control groups.
  #if os(Linux)
    @Test("a program's descendants are terminated with it, including orphans", .requires("setsid"))
    func endsAll() throws {
      let process = try #require(Int32(try output(of: "(setsid sleep 4243 & echo $!)").trimmed))
      #expect(kill(process, 0) == -1)
    }

    @Test(
      "the kernel limits the number of processes",
      .enabled(if: FileManager.default.isWritableFile(atPath: "/sys/fs/cgroup/pids"), "no control groups to be made"))
    func limitsProcesses() throws {
      let script = "cat /proc/self/cgroup; for i in $(seq 60); do sleep 4243 & done; echo started"
      let text = try output(of: script, tasks: 30)
      #expect(text.contains("fork") && !text.contains("started"), "\(text)")
      // Other graders on this machine have cgroups too, so check only that this one was removed.
      let group = try #require(text.firstMatch(of: /:pids:(.*raftlabs-\d+)/)?.1, "\(text)")
      #expect(!FileManager.default.fileExists(atPath: "/sys/fs/cgroup/pids\(group)"))
    }
  #endif
}
