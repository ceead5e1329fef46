import CourseTestSupport
import Foundation
import Testing

@testable import Course
@testable import grader

#if os(Linux)
  /// What a shell script prints in a sandbox that allows nothing but the system's folders.
  private func output(of script: String) throws -> String {
    try withCheckout(of: []) { folder in
      let file = folder.url("output.txt")
      let words = [Confinement.name] + SandboxPolicy().arguments + ["--", "/bin/bash", "-c", script]
      _ = try ChildProcess(program: builtProgram("grader"), arguments: words, output: .file(file)).run()
      return try String(contentsOf: file, encoding: .utf8)
    }
  }

  private let hasSeccomp = (try? String(contentsOfFile: "/proc/self/status", encoding: .utf8))?.contains("Seccomp:")

  @Suite("The sandbox without Landlock", .enabled(if: hasSeccomp == true, "this system has no seccomp"))
  struct FallbackConfinementTests {
    /// Makes `landlock_create_ruleset` fail as it does under gVisor, for this thread and the processes that it starts.
    private static func disableLandlock() -> Bool {
      let loadNumber: UInt64 = 0x20
      let skipUnlessLandlock: UInt64 = 444 << 32 | 0x0100_0015
      let results: [UInt64] = [0x0005_0000 | UInt64(ENOSYS), 0x7FFF_0000]
      return ([loadNumber, skipUnlessLandlock] + results.map { $0 << 32 | 0x06 }).withUnsafeBytes { filter in
        [4, Int(bitPattern: filter.baseAddress)].withUnsafeBytes {
          Kernel.prctl(38, 1) == 0 && Kernel.prctl(22, 2, Int(bitPattern: $0.baseAddress)) == 0
        }
      }
    }

    @Test("the filter denies the commands that direct a file's signals to a process, and allows the usual ones")
    func signalDrivenIO() async {
      let results: [Bool] = await withCheckedContinuation { continuation in
        Thread.detachNewThread {
          let file = open("/dev/null", O_RDONLY | O_CLOEXEC)
          defer { close(file) }
          let isFiltered = Kernel.prctl(38, 1) == 0 && SystemCallFilter.install(forbiddingWrites: false)
          let commands = isFiltered ? [F_GETFL, F_SETOWN, __F_SETSIG, __F_SETOWN_EX] : []
          continuation.resume(returning: commands.map { fcntl(file, $0, 0) < 0 && errno == EPERM })
        }
      }
      #expect(results == [false, true, true, true])
    }

    @Test("a confined process can read files, but has no capabilities and cannot write or send signals")
    func confines() async throws {
      let script = """
        cd "$(dirname "$(readlink /proc/$$/fd/1)")" && cat output.txt && echo readable
        grep CapEff /proc/self/status
        echo x >new && echo reached
        echo x >>output.txt && echo reached
        mkdir folder && echo reached
        mv output.txt moved && echo reached
        kill -0 $PPID && echo reached
        """
      let text: String? = await withCheckedContinuation { continuation in
        Thread.detachNewThread {
          continuation.resume(returning: Self.disableLandlock() ? try? output(of: script) : nil)
        }
      }
      let printed = try #require(text)
      #expect(printed.contains("readable\nCapEff:\t0000000000000000\n") && !printed.contains("reached"), "\(printed)")
    }
  }

  @Suite("The submission sandbox", .enabled(if: Landlock.version > 0, "this system has no sandbox"))
  struct ConfinementTests {
    @Test("a confined process cannot change a file's contents, permissions or timestamps")
    func leavesFilesAlone() throws {
      try withCheckout(of: ["file.txt"]) { folder in
        let file = folder.url("file.txt").path
        let before = try FileManager.default.attributesOfItem(atPath: file) as NSDictionary
        let text = try output(of: "chmod 0 \(file); touch -d 2001-01-01 \(file); truncate -s 9 \(file); echo done")
        #expect(text.hasSuffix("done\n"))
        #expect(try FileManager.default.attributesOfItem(atPath: file) as NSDictionary == before, "\(text)")
      }
    }

    @Test("a confined process cannot read another process's command line, change its priority or signal it")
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

    @Test("a confined process cannot list /etc")
    func leavesConfigurationAlone() throws {
      let text = try output(of: "ls /etc >/dev/null && echo reached; echo done")
      #expect(text.hasSuffix("done\n") && !text.contains("reached"), "\(text)")
    }

    @Test("a confined process can read system libraries, but not the rest of /usr, which may contain the course")
    func readsLibrariesOnly() throws {
      let text = try output(of: "ls -d /usr/lib/* > /dev/null && echo libraries; ls /usr && echo all")
      #expect(text.contains("libraries") && !text.contains("all"), "\(text)")
    }
  }
#endif
