import Console
import Course
import Foundation

#if os(Linux)
  /// Linux's sandbox that a process enters without any privilege (Documentation/userspace-api/landlock of the kernel).
  /// A process cannot leave it, and neither can what it starts.
  enum Landlock {
    /// The version of the system's Landlock: 0 for none, and more with each version.
    static var version: Int { max(0, Kernel.call(createRuleset, 0, 0, 1)) }

    private static let createRuleset = 444
    private static let addRule = 445
    private static let restrictSelf = 446

    /// Rights of access, bit by bit as in linux/landlock.h.
    private static let execute: UInt64 = 1 << 0
    private static let writeFile: UInt64 = 1 << 1
    private static let readFile: UInt64 = 1 << 2
    private static let readFolder: UInt64 = 1 << 3
    private static let truncate: UInt64 = 1 << 14

    /// All rights to files that a version of the system can withhold.
    private static func all(_ version: Int) -> UInt64 {
      let rights = version >= 5 ? 16 : version >= 3 ? 15 : version >= 2 ? 14 : 13
      return 1 << rights - 1
    }

    /// Restricts this process's access to files. It must have dropped its privileges, and the system must have
    /// Landlock.
    static func enter(_ policy: SandboxPolicy) throws {
      let version = version
      let ruleset = try ruleset(version)
      for path in policy.writable { allow(all(version), beneath: path, ruleset) }
      for path in policy.readable + systemFolders { allow(execute | readFile | readFolder, beneath: path, ruleset) }
      keepOwnProcess()
      for path in devices { allow(readFile | writeFile | (version >= 3 ? truncate : 0), beneath: path, ruleset) }
      guard Kernel.call(restrictSelf, ruleset) == 0 else {
        throw CommandError.environment("the system does not let a process enter a sandbox (Landlock)")
      }
      close(Int32(ruleset))
    }

    private static func ruleset(_ version: Int) throws -> Int {
      // Files; from version 4 on connections; from version 6 on signals, and sockets without a file.
      var rights: [UInt64] = [all(version), version >= 4 ? 0b11 : 0, version >= 6 ? 0b11 : 0]
      let size = version >= 6 ? 24 : version >= 4 ? 16 : 8
      let ruleset = rights.withUnsafeMutableBytes {
        Kernel.call(createRuleset, Int(bitPattern: $0.baseAddress), size, 0)
      }
      guard ruleset >= 0 else { throw CommandError.environment("the system makes no sandbox (Landlock)") }
      return ruleset
    }

    /// The folders of programs, of their libraries, and of what they ask about the machine. Not all of /usr: the course
    /// itself may be in there (/usr/src). And of /proc what is about the process itself, which the library for threads
    /// needs: the command lines of others tell the seeds.
    private static var systemFolders: [String] {
      let toolchain = (try? Toolchain.find())?.swift.resolvingSymlinksInPath().deletingLastPathComponent()
        .deletingLastPathComponent()
      return ["/usr/bin", "/usr/lib", "/usr/lib64", "/lib", "/lib64", "/bin", "/etc", "/sys"]
        + ["self", "sys", "cpuinfo", "meminfo", "stat"].map { "/proc/\($0)" }
        // `swiftly` has its toolchains in a folder of that name.
        + (toolchain.map { folder in ["lib", "toolchains"].map { folder.appending(path: $0).path } } ?? [])
    }

    /// Keeps the process's own folder in /proc open: the kernel may make anew one that is not in use, and the rules are
    /// not about the new one.
    private static func keepOwnProcess() { _ = open("/proc/self", onlyItsPlace) }

    /// `O_PATH`
    private static let onlyItsPlace: Int32 = 0o10000000

    private static let devices = ["/dev/null", "/dev/zero", "/dev/urandom", "/dev/random"]

    /// A path that does not exist needs no right.
    private static func allow(_ rights: UInt64, beneath path: String, _ ruleset: Int) {
      let file = open(path, onlyItsPlace | O_CLOEXEC)
      guard file >= 0 else { return }
      defer { close(file) }
      var status = stat()
      let isFolder = fstat(file, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
      // Only folders have the other rights.
      let rights = isFolder ? rights : rights & (execute | readFile | writeFile | truncate)
      // Two fields without a gap: the rights, and the place.
      var rule = [UInt8](repeating: 0, count: 12)
      rule.withUnsafeMutableBytes {
        $0.storeBytes(of: rights, as: UInt64.self)
        $0.storeBytes(of: file, toByteOffset: 8, as: Int32.self)
        _ = Kernel.call(addRule, ruleset, 1, Int(bitPattern: $0.baseAddress), 0)
      }
    }
  }
#else
  /// macOS has no sandbox that a process enters by itself.
  enum Landlock {
    static let version = 0
  }
#endif
