#if os(Linux)
  /// A system call, identified by its numbers on x86-64 and arm64. A number is nil if that architecture lacks the call.
  struct SystemCall {
    private let x86: UInt32?
    private let arm: UInt32?
    /// Whether a PID of 0 means the calling process. For `kill` it means the whole process group, so it is denied.
    let allowsZeroPID: Bool

    /// The name only documents the numbers.
    private init(_: StaticString, _ x86: UInt32?, _ arm: UInt32?, allowsZeroPID: Bool = false) {
      self.x86 = x86
      self.arm = arm
      self.allowsZeroPID = allowsZeroPID
    }

    /// The call's number on the current architecture.
    var number: UInt32? {
      #if arch(x86_64)
        x86
      #else
        arm
      #endif
    }
  }

  extension SystemCall {
    /// The calls whose first argument is a PID. They may target only the process that installed the filter, so that it
    /// can call `abort` or query its rlimits, but cannot signal the judge or lower the judge's rlimits.
    static let withPID = [
      SystemCall("kill", 62, 129), SystemCall("tgkill", 234, 131),
      SystemCall("prlimit64", 302, 261, allowsZeroPID: true),
    ]

    /// The calls whose second argument is a command, each with the commands that are denied. They make the kernel
    /// signal or block another process, report its activity, or type into its terminal.
    static let withCommand: [(SystemCall, denied: [UInt32])] = [
      // `F_SETOWN`, `F_SETSIG`, `F_SETOWN_EX`, `F_SETLEASE` and `F_NOTIFY`.
      (SystemCall("fcntl", 72, 25), [8, 10, 15, 1024, 1026]),
      // `FIOSETOWN`, `SIOCSPGRP`, `TIOCSPGRP` and `TIOCSTI`.
      (SystemCall("ioctl", 16, 29), [0x8901, 0x8902, 0x5410, 0x5412]),
    ]

    /// The calls that open a file, each with the index of its flags argument.
    static let opening: [(SystemCall, UInt32)] = [(SystemCall("open", 2, nil), 1), (SystemCall("openat", 257, 56), 2)]

    /// The calls that create, rename or remove files. `openat2` is included because it passes its flags in a struct,
    /// and a seccomp filter cannot dereference pointers.
    static let changingFolders = [
      SystemCall("creat", 85, nil), SystemCall("openat2", 437, 437), SystemCall("rename", 82, nil),
      SystemCall("renameat", 264, 38), SystemCall("renameat2", 316, 276), SystemCall("unlink", 87, nil),
      SystemCall("unlinkat", 263, 35), SystemCall("rmdir", 84, nil), SystemCall("mkdir", 83, nil),
      SystemCall("mkdirat", 258, 34), SystemCall("link", 86, nil), SystemCall("linkat", 265, 37),
      SystemCall("symlink", 88, nil), SystemCall("symlinkat", 266, 36), SystemCall("mknod", 133, nil),
      SystemCall("mknodat", 259, 33),
    ]

    /// The calls that are always denied. No submission needs them, and Landlock restricts them only partly or not at
    /// all. Any call that is not listed in this file is allowed.
    static let forbidden = [
      // Sockets, which could reach the network or a local service.
      SystemCall("socket", 41, 198),
      SystemCall("socketpair", 53, 199),
      // System V IPC, POSIX message queues and kernel keyrings. They outlive the process, so they could carry state
      // between tests or submissions, and hold memory after the sandbox is gone.
      SystemCall("shmget", 29, 194),
      SystemCall("shmat", 30, 196),
      SystemCall("shmctl", 31, 195),
      SystemCall("semget", 64, 190),
      SystemCall("semop", 65, 193),
      SystemCall("semctl", 66, 191),
      SystemCall("semtimedop", 220, 192),
      SystemCall("msgget", 68, 186),
      SystemCall("msgsnd", 69, 189),
      SystemCall("msgrcv", 70, 188),
      SystemCall("msgctl", 71, 187),
      SystemCall("mq_open", 240, 180),
      SystemCall("mq_unlink", 241, 181),
      SystemCall("add_key", 248, 217),
      SystemCall("request_key", 249, 218),
      SystemCall("keyctl", 250, 219),
      // Anonymous files, which hold memory that does not count toward the process's resident size.
      SystemCall("memfd_create", 319, 279),
      // Changes to a file's mode, owner, timestamps and attributes, which Landlock does not restrict, and truncation by
      // path, which it restricts only from ABI version 3.
      SystemCall("chmod", 90, nil),
      SystemCall("fchmod", 91, 52),
      SystemCall("fchmodat", 268, 53),
      SystemCall("fchmodat2", 452, 452),
      SystemCall("chown", 92, nil),
      SystemCall("fchown", 93, 55),
      SystemCall("lchown", 94, nil),
      SystemCall("fchownat", 260, 54),
      SystemCall("utime", 132, nil),
      SystemCall("utimes", 235, nil),
      SystemCall("futimesat", 261, nil),
      SystemCall("utimensat", 280, 88),
      SystemCall("setxattr", 188, 5),
      SystemCall("lsetxattr", 189, 6),
      SystemCall("fsetxattr", 190, 7),
      SystemCall("setxattrat", 463, 463),
      SystemCall("removexattr", 197, 14),
      SystemCall("lremovexattr", 198, 15),
      SystemCall("fremovexattr", 199, 16),
      SystemCall("removexattrat", 466, 466),
      SystemCall("file_setattr", 469, 469),
      SystemCall("truncate", 76, 45),
      // File system notifications, which would reveal the activity of other processes.
      SystemCall("inotify_init", 253, nil),
      SystemCall("inotify_init1", 294, 26),
      SystemCall("fanotify_init", 300, 262),
      // Access to other processes: their memory, file descriptors, signals and scheduling. These calls are denied even
      // if the target is the caller.
      SystemCall("ptrace", 101, 117),
      SystemCall("process_vm_readv", 310, 270),
      SystemCall("process_vm_writev", 311, 271),
      SystemCall("perf_event_open", 298, 241),
      SystemCall("tkill", 200, 130),
      SystemCall("rt_sigqueueinfo", 129, 138),
      SystemCall("rt_tgsigqueueinfo", 297, 240),
      SystemCall("pidfd_send_signal", 424, 424),
      SystemCall("pidfd_getfd", 438, 438),
      SystemCall("setpriority", 141, 140),
      SystemCall("ioprio_set", 251, 30),
      SystemCall("sched_setparam", 142, 118),
      SystemCall("sched_setscheduler", 144, 119),
      SystemCall("sched_setaffinity", 203, 122),
      SystemCall("sched_setattr", 314, 274),
      // eBPF loads code into the kernel, and io_uring performs operations that seccomp does not see.
      SystemCall("bpf", 321, 280),
      SystemCall("io_uring_setup", 425, 425),
    ]
  }
#endif
