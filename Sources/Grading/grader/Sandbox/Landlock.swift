import Console
import Course
import Foundation

#if os(Linux)
  /// Linux's unprivileged file system sandbox (see Documentation/userspace-api/landlock in the kernel). Neither a
  /// process nor its children can leave it.
  ///
  /// It keeps submitted code from reading the solutions and the tests, and from writing to results or builds: only the
  /// policy's paths, the system folders and a few devices are accessible. It also denies ptrace access to processes
  /// outside the sandbox. It does not hide whether a path exists, restrict changes to metadata (`SystemCallFilter` does
  /// that), or revoke file descriptors that are already open.
  enum Landlock {
    /// The kernel's Landlock ABI version, or 0 if Landlock is unavailable.
    static var version: Int { max(0, Kernel.syscall(createRuleset, 0, 0, 1)) }

    private static let createRuleset = 444
    private static let addRule = 445
    private static let restrictSelf = 446

    /// Access rights, as defined in linux/landlock.h.
    private static let execute: UInt64 = 1 << 0
    private static let writeFile: UInt64 = 1 << 1
    private static let readFile: UInt64 = 1 << 2
    private static let readFolder: UInt64 = 1 << 3
    private static let truncate: UInt64 = 1 << 14

    /// All file access rights that an ABI version can restrict.
    private static func allRights(_ version: Int) -> UInt64 {
      let rightCount =
        switch version {
        case 5...: 16
        case 3...: 15
        case 2: 14
        default: 13
        }
      return (1 << rightCount) - 1
    }

    /// Restricts the calling thread and the programs that it executes. Call `Kernel.dropPrivileges` first, and only if
    /// `version` is positive.
    static func enter(_ policy: SandboxPolicy) throws {
      let version = version
      let ruleset = try ruleset(version)
      for path in policy.writable { allow(allRights(version), beneath: path, ruleset) }
      for path in policy.readable + systemFolders { allow(execute | readFile | readFolder, beneath: path, ruleset) }
      pinProcSelf()
      for path in devices { allow(readFile | writeFile | (version >= 3 ? truncate : 0), beneath: path, ruleset) }
      guard Kernel.syscall(restrictSelf, ruleset) == 0 else {
        throw CommandError.environment("cannot enter the Landlock sandbox")
      }
      close(Int32(ruleset))
    }

    private static func ruleset(_ version: Int) throws -> Int {
      // The fields of `landlock_ruleset_attr` select what is denied unless a rule allows it: file access, TCP bind and
      // connect (from version 4), and signals and abstract UNIX sockets that cross the sandbox's boundary (from version
      // 6). The rules allow only file access.
      var rights = [allRights(version)]
      if version >= 4 { rights.append(0b11) }
      if version >= 6 { rights.append(0b11) }
      let size = rights.count * MemoryLayout<UInt64>.size
      let ruleset = rights.withUnsafeMutableBytes {
        Kernel.syscall(createRuleset, Int(bitPattern: $0.baseAddress), size, 0)
      }
      guard ruleset >= 0 else { throw CommandError.environment("cannot create a Landlock ruleset") }
      return ruleset
    }

    /// The folders with programs, libraries and system information. Submitted code can read any file in them that the
    /// grader's user ID has permission to read. /etc may contain secrets, so only the loader's cache and the time zone
    /// are included.
    ///
    /// Only parts of /usr are included, because the course itself may be in /usr/src. In /proc, the process's own
    /// folder is included because the threading library needs it. Those of other processes are not, because a command
    /// line can reveal the seed base or the names of tests.
    private static var systemFolders: [String] {
      ["/usr/bin", "/usr/lib", "/usr/lib64", "/lib", "/lib64", "/bin", "/etc/ld.so.cache", "/etc/localtime"]
        + ["/sys/devices/system/cpu"]
        + ["self", "sys", "cpuinfo", "meminfo", "stat"].map { "/proc/\($0)" }
    }

    /// Keeps /proc/self open. Otherwise the kernel may recreate the folder's inode, to which the rules would not apply.
    private static func pinProcSelf() { _ = open("/proc/self", pathOnlyFlag) }

    /// `O_PATH`
    private static let pathOnlyFlag: Int32 = 0o10000000

    private static let devices = ["/dev/null", "/dev/zero", "/dev/urandom", "/dev/random"]

    /// Grants rights to a file, or to everything beneath a folder. Errors, such as a missing path, are ignored, which
    /// leaves the access denied.
    private static func allow(_ rights: UInt64, beneath path: String, _ ruleset: Int) {
      let file = open(path, pathOnlyFlag | O_CLOEXEC)
      guard file >= 0 else { return }
      defer { close(file) }
      var status = stat()
      let isFolder = fstat(file, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
      // The other rights apply only to folders.
      let rights = isFolder ? rights : rights & (execute | readFile | writeFile | truncate)
      // A packed struct of the access rights and the file descriptor.
      var rule = [UInt8](repeating: 0, count: 12)
      rule.withUnsafeMutableBytes {
        $0.storeBytes(of: rights, as: UInt64.self)
        $0.storeBytes(of: file, toByteOffset: 8, as: Int32.self)
        _ = Kernel.syscall(addRule, ruleset, 1, Int(bitPattern: $0.baseAddress), 0)
      }
    }
  }
#else
  /// macOS has no equivalent of Landlock.
  enum Landlock {
    static let version = 0
  }
#endif
