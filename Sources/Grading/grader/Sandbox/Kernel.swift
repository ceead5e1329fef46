import Foundation

#if os(Linux)
  /// Wrappers for `syscall` and `prctl`, and the process attributes that the sandbox sets with them. Swift does not
  /// import variadic C functions, so both are resolved with `dlsym`.
  enum Kernel {
    private typealias Function = @convention(c) (Int, Int, Int, Int, Int, Int) -> Int

    private static func lookUp(_ name: String) -> Function? {
      dlsym(nil, name).map { unsafeBitCast($0, to: Function.self) }
    }

    /// Makes a system call by number. Returns -1 if it fails.
    static func syscall(_ number: Int, _ arg1: Int = 0, _ arg2: Int = 0, _ arg3: Int = 0, _ arg4: Int = 0) -> Int {
      lookUp("syscall")?(number, arg1, arg2, arg3, arg4, 0) ?? -1
    }

    /// Calls `prctl`. The operations used here return 0 on success.
    static func prctl(_ operation: Int32, _ value: Int, _ argument: Int = 0) -> Int {
      lookUp("prctl")?(Int(operation), value, argument, 0, 0, 0) ?? -1
    }

    /// Sets `PR_SET_NO_NEW_PRIVS` and clears the calling thread's capabilities (`capset`). Returns whether both
    /// succeeded.
    ///
    /// With capabilities, a process that runs as root could bypass file permissions, raise its rlimits and inspect any
    /// other process. `no_new_privs` keeps `execve` from granting them again, and both Landlock and seccomp require it
    /// of an unprivileged process. The user ID does not change, so the thread keeps an owner's access to that user's
    /// files, even if the user is root.
    static func dropPrivileges() -> Bool {
      guard prctl(38, 1) == 0 else { return false }
      #if arch(x86_64)
        let setCapabilities = 126
      #else
        let setCapabilities = 91
      #endif
      // The header is `_LINUX_CAPABILITY_VERSION_3` and PID 0, which means the caller. The effective, permitted and
      // inheritable sets have 64 bits each.
      var header: [UInt32] = [0x2008_0522, 0]
      var sets = [UInt32](repeating: 0, count: 6)
      return header.withUnsafeMutableBytes { header in
        sets.withUnsafeMutableBytes { sets in
          syscall(setCapabilities, Int(bitPattern: header.baseAddress), Int(bitPattern: sets.baseAddress)) == 0
        }
      }
    }

    /// Makes this process a subreaper (`PR_SET_CHILD_SUBREAPER`). Orphaned descendants are reparented to it instead of
    /// init, so they cannot leave its process tree by daemonizing.
    static func becomeSubreaper() { _ = prctl(36, 1) }
  }
#else
  /// Other systems have no subreapers, so an orphan leaves the supervisor's process tree.
  enum Kernel {
    static func becomeSubreaper() {}
  }
#endif
