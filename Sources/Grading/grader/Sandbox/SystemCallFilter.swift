#if os(Linux)
  import Foundation

  /// A seccomp filter that keeps untrusted code from opening sockets, accessing other processes and changing file
  /// metadata (see Documentation/userspace-api/seccomp_filter in the kernel). It is inherited across `fork` and
  /// `execve`, and cannot be removed.
  ///
  /// The filter is a denylist, defined in SystemCall.swift, so it does little to reduce the kernel's attack surface. It
  /// allows creating processes and namespaces, executing programs, and most commands of `ioctl` and `fcntl`.
  /// It sees only a call's number and raw arguments, so restrictions by path are left to `Landlock`.
  enum SystemCallFilter {
    /// A classic BPF instruction, with the layout of the kernel's `sock_filter`.
    private struct Instruction {
      let code: UInt16
      var ifTrue: UInt8 = 0
      var ifFalse: UInt8 = 0
      let value: UInt32
    }

    /// The `AUDIT_ARCH` value of the current architecture; nil if `SystemCall` has no numbers for it.
    private static var architecture: UInt32? {
      #if arch(x86_64)
        0xC000_003E
      #elseif arch(arm64)
        0xC000_00B7
      #else
        nil
      #endif
    }

    /// `PR_SET_SECCOMP`, and `SECCOMP_MODE_FILTER`.
    private static let setSeccomp: Int32 = 22
    private static let filterMode: Int = 2

    /// Whether the kernel supports filters. If it does, it reports a null filter as a bad address.
    static var isAvailable: Bool {
      architecture != nil && Kernel.prctl(setSeccomp, filterMode, 0) != 0 && errno == EFAULT
    }

    /// Installs the filter on the calling thread, and returns whether that succeeded. Call `Kernel.dropPrivileges`
    /// first.
    ///
    /// - Parameter forbiddingWrites: whether to also deny writes to every path, as a fallback where Landlock is
    ///   unavailable.
    static func install(forbiddingWrites: Bool) -> Bool {
      guard let architecture else { return false }
      return install(instructions(on: architecture) + commandRules + (forbiddingWrites ? writeRules : []) + [allow])
    }

    private static func install(_ program: [Instruction]) -> Bool {
      program.withUnsafeBufferPointer { instructions in
        // The kernel's `sock_fprog`: a length and an address.
        let header = [UInt64(instructions.count), UInt64(UInt(bitPattern: instructions.baseAddress))]
        return header.withUnsafeBytes { Kernel.prctl(setSeccomp, filterMode, Int(bitPattern: $0.baseAddress)) == 0 }
      }
    }

    /// The rules that always apply. A denied call fails with `EPERM` instead of killing the process. A call that
    /// matches no rule falls through to the following instructions, with its number still loaded.
    ///
    /// The architecture is checked first, because another ABI, such as i386 on x86-64, numbers its calls differently
    /// and would bypass the denylist. The permitted PID is fixed when the filter is built, so a forked child may target
    /// the original process, but not its own PID.
    private static func instructions(on architecture: UInt32) -> [Instruction] {
      // Offsets in `seccomp_data`.
      let numberOffset: UInt32 = 0
      let architectureOffset: UInt32 = 4
      // The x32 ABI shares x86-64's architecture value, but sets this bit in its call numbers. Deny all of them.
      let x32Bit: UInt32 = 0x4000_0000
      return [load(architectureOffset), skip(1, ifEqual: architecture), deny, load(numberOffset)]
        + [skip(0, ifAtLeast: x32Bit, else: 1), deny]
        + SystemCall.forbidden.compactMap(\.number).flatMap { [skip(0, ifEqual: $0, else: 1), deny] }
        + SystemCall.withPID.flatMap { call -> [Instruction] in
          guard let number = call.number else { return [] }
          let allowedPIDs = [UInt32(getpid())] + (call.allowsZeroPID ? [0] : [])
          let checks =
            [loadArgument(0)] + allowedPIDs.flatMap { [skip(0, ifEqual: $0, else: 1), allow] } + [deny]
          return [skip(0, ifEqual: number, else: checks.count)] + checks
        }
    }

    /// Denies some commands of the calls that have many. The kernel reads only the low 32 bits of a command.
    private static var commandRules: [Instruction] {
      SystemCall.withCommand.flatMap { call, denied -> [Instruction] in
        guard let number = call.number else { return [] }
        let checks = [loadArgument(1)] + denied.flatMap { [skip(0, ifEqual: $0, else: 1), deny] } + [allow]
        return [skip(0, ifEqual: number, else: checks.count)] + checks
      }
    }

    /// Denies the calls that change a folder, and opening a file in any mode but read-only. File descriptors that are
    /// already open remain writable, and reading is not restricted.
    private static var writeRules: [Instruction] {
      let writing = UInt32(O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)
      return SystemCall.changingFolders.compactMap(\.number).flatMap { [skip(0, ifEqual: $0, else: 1), deny] }
        + SystemCall.opening.flatMap { call, flagsArgument -> [Instruction] in
          guard let number = call.number else { return [] }
          // `BPF_JSET`, which tests whether any of these flags is set.
          let hasAnyBit = Instruction(code: 0x45, ifFalse: 1, value: writing)
          return [skip(0, ifEqual: number, else: 4), loadArgument(flagsArgument), hasAnyBit, deny, allow]
        }
    }

    /// Return instructions for `SECCOMP_RET_ALLOW` and `SECCOMP_RET_ERRNO`.
    private static let allow = Instruction(code: 0x06, value: 0x7FFF_0000)
    private static let deny = Instruction(code: 0x06, value: 0x0005_0000 | UInt32(EPERM))

    /// Loads the 32-bit word at an offset in `seccomp_data`: the call's number, its architecture or an argument.
    private static func load(_ offset: UInt32) -> Instruction { Instruction(code: 0x20, value: offset) }

    /// Loads the low 32 bits of an argument, which is the size of a PID. Arguments take 8 bytes each, from offset 16.
    private static func loadArgument(_ index: UInt32) -> Instruction { load(16 + 8 * index) }

    /// Skips `count` instructions if the loaded word equals `value`, and `other` instructions otherwise (`BPF_JEQ`).
    private static func skip(_ count: Int, ifEqual value: UInt32, else other: Int = 0) -> Instruction {
      Instruction(code: 0x15, ifTrue: UInt8(count), ifFalse: UInt8(other), value: value)
    }

    /// Skips `count` instructions if the loaded word is at least `value`, and `other` instructions otherwise
    /// (`BPF_JGE`).
    private static func skip(_ count: Int, ifAtLeast value: UInt32, else other: Int) -> Instruction {
      Instruction(code: 0x35, ifTrue: UInt8(count), ifFalse: UInt8(other), value: value)
    }
  }
#endif
