import CourseTestSupport
import Foundation
import Testing

@testable import Course
@testable import grader

#if os(Linux)
  /// The output of a shell script in a sandbox that allows access only to the system's folders.
  private func output(of script: String) throws -> String {
    try withCheckout(of: []) { folder in
      let file = folder.url("output.txt")
      let arguments = [Confinement.name] + SandboxPolicy().arguments + ["--", "/bin/bash", "-c", script]
      _ = try ChildProcess(program: builtProgram("grader"), arguments: arguments, output: .file(file)).run()
      return try String(contentsOf: file, encoding: .utf8)
    }
  }

  private let hasSeccomp = (try? String(contentsOfFile: "/proc/self/status", encoding: .utf8))?.contains("Seccomp:")

  /// Landlock is Linux's file access control. Without it, the sandbox relies on a system call filter alone.
  @Suite("The sandbox without Landlock", .enabled(if: hasSeccomp == true, "this system has no seccomp"))
  struct FallbackConfinementTests {
    // Arguments of `prctl`, from <linux/prctl.h> and <linux/seccomp.h>.
    private static let setNoNewPrivileges: Int32 = 38
    private static let setSeccomp: Int32 = 22
    private static let seccompFilterMode = 2

    /// Makes `landlock_create_ruleset` fail as it does under gVisor, for this thread and the processes that it starts.
    private static func disableLandlock() -> Bool {
      // A seccomp filter. Each BPF instruction has its operand in the high 32 bits, and its opcode in the low 16.
      let landlockCreateRuleset: UInt64 = 444
      let loadCallNumber: UInt64 = 0x20
      let skipUnlessLandlock: UInt64 = landlockCreateRuleset << 32 | 0x0100_0015
      let returnENOSYS: UInt64 = (0x0005_0000 | UInt64(ENOSYS)) << 32 | 0x06
      let allowCall: UInt64 = 0x7FFF_0000 << 32 | 0x06
      let instructions = [loadCallNumber, skipUnlessLandlock, returnENOSYS, allowCall]
      return instructions.withUnsafeBytes { filter in
        [instructions.count, Int(bitPattern: filter.baseAddress)].withUnsafeBytes { program in
          Kernel.prctl(setNoNewPrivileges, 1) == 0
            && Kernel.prctl(setSeccomp, seccompFilterMode, Int(bitPattern: program.baseAddress)) == 0
        }
      }
    }

    @Test("the filter denies the commands that direct a file's signals to a process, and allows the usual ones")
    func deniesSignalDrivenIO() async {
      let isDenied: [Bool] = await withCheckedContinuation { continuation in
        Thread.detachNewThread {
          let file = open("/dev/null", O_RDONLY | O_CLOEXEC)
          defer { close(file) }
          let isFiltered =
            Kernel.prctl(Self.setNoNewPrivileges, 1) == 0 && SystemCallFilter.install(forbiddingWrites: false)
          let commands = isFiltered ? [F_GETFL, F_SETOWN, __F_SETSIG, __F_SETOWN_EX] : []
          continuation.resume(returning: commands.map { fcntl(file, $0, 0) < 0 && errno == EPERM })
        }
      }
      #expect(isDenied == [false, true, true, true])
    }

    @Test("a confined process can read files, but has no capabilities and cannot write or send signals")
    func deniesWritesAndSignals() async throws {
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
    func protectsFiles() throws {
      try withCheckout(of: ["file.txt"]) { folder in
        let file = folder.url("file.txt").path
        let originalAttributes = try FileManager.default.attributesOfItem(atPath: file) as NSDictionary
        let text = try output(of: "chmod 0 \(file); touch -d 2001-01-01 \(file); truncate -s 9 \(file); echo done")
        #expect(text.hasSuffix("done\n"))
        #expect(try FileManager.default.attributesOfItem(atPath: file) as NSDictionary == originalAttributes, "\(text)")
      }
    }

    @Test("a confined process cannot read another process's command line, change its priority or signal it")
    func protectsProcesses() throws {
      let otherProcess = Process()
      otherProcess.executableURL = URL(filePath: "/bin/sleep")
      otherProcess.arguments = ["4244"]
      try otherProcess.run()
      let pid = otherProcess.processIdentifier
      defer { kill(pid, SIGKILL) }
      let text = try output(
        of: """
          read line < /proc/self/stat && echo "own: $line"
          cat /proc/\(pid)/cmdline && echo reached
          renice -n 5 -p \(pid) && echo reached
          taskset -p 1 \(pid) && echo reached
          kill -9 \(pid) && echo reached
          """)
      #expect(text.contains("own: ") && !text.contains("reached"), "\(text)")
      #expect(otherProcess.isRunning)
    }

    @Test("a confined process cannot list /etc")
    func protectsConfiguration() throws {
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
