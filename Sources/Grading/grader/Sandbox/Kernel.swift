import Foundation

#if os(Linux)
  /// System calls that Swift does not import, because they take a varying number of arguments.
  enum Kernel {
    private typealias Call = @convention(c) (Int, Int, Int, Int, Int, Int) -> Int

    private static func named(_ name: String) -> Call? {
      dlsym(nil, name).map { unsafeBitCast($0, to: Call.self) }
    }

    /// The system call with this number; a negative number if it fails.
    static func call(_ number: Int, _ one: Int = 0, _ two: Int = 0, _ three: Int = 0, _ four: Int = 0) -> Int {
      named("syscall")?(number, one, two, three, four, 0) ?? -1
    }

    /// `prctl`
    static func control(_ operation: Int32, _ value: Int, _ more: Int = 0) -> Int {
      named("prctl")?(Int(operation), value, more, 0, 0, 0) ?? -1
    }

    /// Gives up all capabilities (`capset`) for good (`PR_SET_NO_NEW_PRIVS`), and returns whether that succeeded. With
    /// them, a process of root could inspect every other process.
    static func dropPrivileges() -> Bool {
      guard control(38, 1) == 0 else { return false }
      #if arch(x86_64)
        let setCapabilities = 126
      #else
        let setCapabilities = 91
      #endif
      // The version of the call, and this process; then three sets of 64 capabilities.
      var header: [UInt32] = [0x2008_0522, 0]
      var sets = [UInt32](repeating: 0, count: 6)
      return header.withUnsafeMutableBytes { header in
        sets.withUnsafeMutableBytes { sets in
          call(setCapabilities, Int(bitPattern: header.baseAddress), Int(bitPattern: sets.baseAddress)) == 0
        }
      }
    }

    /// Makes this process the parent of every process below it that loses its own (`PR_SET_CHILD_SUBREAPER`).
    static func adoptOrphans() { _ = control(36, 1) }
  }
#else
  /// What only Linux can do.
  enum Kernel {
    static func adoptOrphans() {}
  }
#endif
