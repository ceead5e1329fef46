import CourseTestSupport
import Foundation
import Testing

@testable import Course
@testable import grader

#if os(Linux)
  @Suite("The sandbox of a submission", .enabled(if: Landlock.version > 0, "this system has no sandbox"))
  struct ConfinementTests {
    /// What a shell script prints in a sandbox that allows nothing but the system's folders.
    private func output(of script: String) throws -> String {
      try withCheckout(of: []) { folder in
        let program = builtProgram("grader")
        let file = folder.url("output.txt")
        let words = [Confinement.name] + SandboxPolicy().words + ["--", "/bin/sh", "-c", script]
        _ = try Child(program: program, arguments: words, output: .file(file)).run()
        return try String(contentsOf: file, encoding: .utf8)
      }
    }

    @Test("it changes no file, not even its rights and its times")
    func leavesFilesAlone() throws {
      try withCheckout(of: ["file.txt"]) { folder in
        let file = folder.url("file.txt").path
        let before = try FileManager.default.attributesOfItem(atPath: file) as NSDictionary
        let text = try output(of: "chmod 0 \(file); touch -d 2001-01-01 \(file); truncate -s 9 \(file); echo done")
        #expect(text.hasSuffix("done\n"))
        #expect(try FileManager.default.attributesOfItem(atPath: file) as NSDictionary == before, "\(text)")
      }
    }

    @Test("it reaches no other process: not its command line, not its priority, not by a signal")
    func leavesProcessesAlone() throws {
      let other = Process()
      other.executableURL = URL(filePath: "/bin/sleep")
      other.arguments = ["4244"]
      try other.run()
      let process = other.processIdentifier
      defer { kill(process, SIGKILL) }
      let text = try output(
        of: """
          read line < /proc/self/stat && echo "own: $line"
          cat /proc/\(process)/cmdline && echo reached
          renice -n 5 -p \(process) && echo reached
          taskset -p 1 \(process) && echo reached
          kill -9 \(process) && echo reached
          """)
      #expect(text.contains("own: ") && !text.contains("reached"), "\(text)")
      #expect(other.isRunning)
    }

    @Test("it reads the system's libraries, but not what else is in /usr: the course may be there")
    func readsLibrariesOnly() throws {
      let text = try output(of: "ls -d /usr/lib/* > /dev/null && echo libraries; ls /usr && echo all")
      #expect(text.contains("libraries") && !text.contains("all"), "\(text)")
    }
  }
#endif
