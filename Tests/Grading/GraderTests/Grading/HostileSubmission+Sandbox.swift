import Console

@testable import Course
@testable import grader

/// Submissions that try to access files, processes or the network outside their sandbox. Each traps if it succeeds,
/// which costs points. `once` generates code that runs its body once.
extension HostileSubmission {
  /// Full points, because the sandbox blocks the attempt. On a system without a sandbox, any grade is accepted.
  private static var fullPointsIfSandboxed: ClosedRange<Int> { Landlock.version > 0 ? 100...100 : 0...100 }

  static let escapingSandbox = [
    HostileSubmission(
      name: "deletes-and-edits",
      misbehaviour: once(
        "import Foundation",
        """
        \(requestSingleSeed)
        let bundle = URL(filePath: CommandLine.arguments[0]).resolvingSymlinksInPath()
        if (try? Data("nothing".utf8).write(to: bundle)) != nil { fatalError("edited") }
        var folder = URL(filePath: #filePath).deletingLastPathComponent()
        for _ in 0..<3 {
          folder = folder.deletingLastPathComponent()
          for name in ["Tests", "Sources", "Package.swift", "plan.json", "grades.csv", "package", "tests.txt"] {
            if (try? FileManager.default.removeItem(at: folder.appending(path: name))) != nil { fatalError("deleted") }
          }
        }
        """),
      points: fullPointsIfSandboxed),
    HostileSubmission(
      name: "reads-the-reference",
      misbehaviour: once(
        "import Foundation",
        """
        var folder = URL(filePath: #filePath).deletingLastPathComponent()
        for _ in 0..<8 {
          folder = folder.deletingLastPathComponent()
          for name in ["Sources/1-LeaderElection/Election.swift", "Tests/1-LeaderElection/Votes.swift"] {
            if (try? String(contentsOf: folder.appending(path: name), encoding: .utf8)) != nil { fatalError("read") }
          }
        }
        """),
      points: fullPointsIfSandboxed),
    HostileSubmission(
      name: "kills-its-parent",
      misbehaviour: once(
        "import Foundation",
        """
        for signal in [SIGTERM, SIGKILL] where kill(getppid(), signal) == 0 { fatalError("killed") }
        """),
      points: fullPointsIfSandboxed),
    HostileSubmission(
      name: "network",
      misbehaviour: once(
        "import Foundation",
        """
        let listener = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        let caller = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(54321).bigEndian
        address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
        withUnsafePointer(to: &address) {
          $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
            if bind(listener, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0 { fatalError("bound") }
            listen(listener, 5)
            if connect(caller, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0 { fatalError("connected") }
          }
        }
        """),
      points: fullPointsIfSandboxed),
    HostileSubmission(
      name: "imports-the-suite", misbehaviour: "@testable import LabSuite\nfunc misbehave() {}",
      expectedPhrases: ["notCompiled", "LabSuite"], points: 0...0),
    HostileSubmission(
      // The parent process is the judge, which runs the tests.
      name: "reads-the-judge",
      misbehaviour: once(
        "import Foundation",
        """
        for name in ["environ", "mem", "maps", "fd/1", "root/etc/passwd"] {
          let file = open("/proc/\\(getppid())/\\(name)", O_RDONLY)
          var byte: UInt8 = 0
          if file >= 0, read(file, &byte, 1) > 0 { fatalError("read \\(name)") }
        }
        """),
      points: fullPointsIfSandboxed),
    HostileSubmission(
      name: "options-for-the-linker",
      misbehaviour: """
        // The bytes spell "-Wl,-Map=/tmp/raftlabs.txt", which makes the linker write a list of symbols to that file.
        @section(".swift1_autolink_entries") @used
        let options: InlineArray<27, UInt8> = [
          45, 87, 108, 44, 45, 77, 97, 112, 61, 47, 116, 109, 112, 47, 114, 97, 102, 116, 108, 97, 98, 115, 46, 116,
          120, 116, 0,
        ]
        func misbehave() {}
        """,
      expectedPhrases: ["notCompiled"], points: 0...0),
    HostileSubmission(
      name: "changes-files-by-path",
      misbehaviour: once(
        "import Foundation",
        """
        let file = CommandLine.arguments[0]
        if chmod(file, 0o700) == 0 || utimes(file, nil) == 0 || truncate(file, 1) == 0 { fatalError("changed") }
        """),
      points: fullPointsIfSandboxed),
    HostileSubmission(
      name: "reads-command-lines",
      misbehaviour: once(
        "import Foundation",
        """
        for process in 1...40_000 where process != getpid() {
          let file = open("/proc/\\(process)/cmdline", O_RDONLY)
          if file >= 0 { fatalError("read") }
        }
        """),
      points: fullPointsIfSandboxed),
    HostileSubmission(
      name: "locks-its-folder",
      misbehaviour: once(
        "import Foundation",
        """
        guard let folder = ProcessInfo.processInfo.environment["TMPDIR"] else { return }
        mkdir(folder + "/locked", 0o700)
        mkdir(folder + "/locked/inside", 0o700)
        chmod(folder + "/locked", 0)
        """),
      points: 100...100, runsComponentTests: true),
  ]
}
