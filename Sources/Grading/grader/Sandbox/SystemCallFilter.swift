#if os(Linux)
  import Foundation

  /// Takes system calls away from this process for ever (seccomp, Documentation/userspace-api/seccomp_filter of the
  /// kernel): those by which a process reaches others past the file system, or their files without opening them.
  enum SystemCallFilter {
    /// One instruction of the filter, as the kernel reads it.
    private struct Instruction {
      let code: UInt16
      var ifTrue: UInt8 = 0
      var ifFalse: UInt8 = 0
      let value: UInt32
    }

    /// How the kernel calls this kind of processor; nil if its calls are unknown here.
    private static var processor: UInt32? {
      #if arch(x86_64)
        0xC000_003E
      #elseif arch(arm64)
        0xC000_00B7
      #else
        nil
      #endif
    }

    /// `PR_SET_SECCOMP`, and `SECCOMP_MODE_FILTER`.
    private static let (setSeccomp, filterMode): (Int32, Int) = (22, 2)

    /// Whether the kernel supports filters. If it does, it reports a null filter as a bad address.
    static var isAvailable: Bool {
      processor != nil && Kernel.control(setSeccomp, filterMode, 0) != 0 && errno == EFAULT
    }

    /// Installs the filter, and returns whether that succeeded. The process must have dropped its privileges.
    static func install(forbiddingWrites: Bool) -> Bool {
      guard let processor else { return false }
      return install(instructions(on: processor) + (forbiddingWrites ? writeRules : []) + [allow])
    }

    private static func install(_ program: [Instruction]) -> Bool {
      program.withUnsafeBufferPointer { instructions in
        // The kernel's `sock_fprog`: a length and an address.
        let header = [UInt64(instructions.count), UInt64(UInt(bitPattern: instructions.baseAddress))]
        return header.withUnsafeBytes { Kernel.control(setSeccomp, filterMode, Int(bitPattern: $0.baseAddress)) == 0 }
      }
    }

    /// A call is looked at by its number; what is forbidden fails with "operation not permitted".
    private static func instructions(on processor: UInt32) -> [Instruction] {
      let (numberPlace, processorPlace, firstArgument): (UInt32, UInt32, UInt32) = (0, 4, 16)
      // Numbers from here on are those of another set of calls (x32), which do the same.
      let otherCalls: UInt32 = 0x4000_0000
      return [load(processorPlace), skip(1, ifEqual: processor), refuse, load(numberPlace)]
        + [skip(0, ifFrom: otherCalls, else: 1), refuse]
        + SystemCall.forbidden.compactMap(\.number).flatMap { [skip(0, ifEqual: $0, else: 1), refuse] }
        + SystemCall.onProcess.flatMap { call -> [Instruction] in
          guard let number = call.number else { return [] }
          let own = [UInt32(getpid())] + (call.takesZero ? [0] : [])
          let checks = [load(firstArgument)] + own.flatMap { [skip(0, ifEqual: $0, else: 1), allow] } + [refuse]
          return [skip(0, ifEqual: number, else: checks.count)] + checks
        }
    }

    /// Refuses the calls that change a folder, and opening a file in any mode but read-only.
    private static var writeRules: [Instruction] {
      let writing = UInt32(O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)
      return SystemCall.changingFolders.compactMap(\.number).flatMap { [skip(0, ifEqual: $0, else: 1), refuse] }
        + SystemCall.opening.flatMap { call, flagsArgument -> [Instruction] in
          guard let number = call.number else { return [] }
          let hasAnyBit = Instruction(code: 0x45, ifFalse: 1, value: writing)
          return [skip(0, ifEqual: number, else: 4), load(16 + 8 * flagsArgument), hasAnyBit, refuse, allow]
        }
    }

    private static let allow = Instruction(code: 0x06, value: 0x7FFF_0000)
    private static let refuse = Instruction(code: 0x06, value: 0x0005_0000 | UInt32(EPERM))

    /// Loads a number of the call: which one it is, on which processor, or an argument.
    private static func load(_ place: UInt32) -> Instruction { Instruction(code: 0x20, value: place) }

    /// Skips instructions if the loaded number is this one, and others if not.
    private static func skip(_ count: Int, ifEqual value: UInt32, else other: Int = 0) -> Instruction {
      Instruction(code: 0x15, ifTrue: UInt8(count), ifFalse: UInt8(other), value: value)
    }

    /// Skips instructions if the loaded number is this one or higher, and others if not.
    private static func skip(_ count: Int, ifFrom value: UInt32, else other: Int) -> Instruction {
      Instruction(code: 0x35, ifTrue: UInt8(count), ifFalse: UInt8(other), value: value)
    }
  }
#endif
