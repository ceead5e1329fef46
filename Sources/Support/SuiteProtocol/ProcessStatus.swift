import Foundation

/// The resources that a process uses. They are zero if it does not exist.
package struct ProcessStatus: Sendable {
  /// What a process is doing. For several threads or processes, the maximum describes them together.
  package enum State: Comparable, Sendable {
    /// It waits voluntarily, for a timer, a lock or input.
    case sleeping
    /// It runs, or waits for a CPU.
    case runnable
    /// It is stopped by a signal or a debugger, or waits for the disk.
    case stalled
  }

  package let id: pid_t
  /// On Linux, this includes the children that it has reaped.
  package private(set) var processorTime = Duration.zero
  package private(set) var residentBytes = 0
  package private(set) var threads = 0

  /// The thread that asks for the state of its own process is always running, so it is not counted.
  private var observingThreads: Int { id == getpid() ? 1 : 0 }

  #if canImport(Darwin)
    /// `SSTOP` in sys/proc.h.
    private static let stopped: UInt32 = 4

    package init(of id: pid_t) {
      self.id = id
      guard let task = info?.ptinfo else { return }
      var scale = mach_timebase_info()
      mach_timebase_info(&scale)
      processorTime = .nanoseconds(task.pti_total_user + task.pti_total_system) * Int(scale.numer) / Int(scale.denom)
      residentBytes = Int(task.pti_resident_size)
      threads = Int(task.pti_threadnum)
    }

    /// Reads the current state.
    package func state() -> State {
      guard let info else { return .sleeping }
      if info.pbsd.pbi_status == Self.stopped { return .stalled }
      return info.ptinfo.pti_numrunning > observingThreads ? .runnable : .sleeping
    }

    /// Lists the running children.
    package static func children(of id: pid_t) -> [pid_t] {
      var found = [pid_t](repeating: 0, count: 1024)
      let count = proc_listchildpids(id, &found, Int32(found.count * MemoryLayout<pid_t>.stride))
      return Array(found.prefix(Int(max(0, count))))
    }

    private var info: proc_taskallinfo? {
      var info = proc_taskallinfo()
      let size = Int32(MemoryLayout<proc_taskallinfo>.size)
      return proc_pidinfo(id, PROC_PIDTASKALLINFO, 0, &info, size) == size ? info : nil
    }
  #else
    package init(of id: pid_t) {
      self.id = id
      let fields = Self.fields(of: "/proc/\(id)/stat").split(separator: " ", maxSplits: 22)
      // The numbers are those of proc_pid_stat(5).
      func field(_ number: Int) -> Int { number - 3 < fields.count ? Int(fields[number - 3]) ?? 0 : 0 }
      processorTime = .seconds(field(14) + field(15) + field(16) + field(17)) / sysconf(Int32(_SC_CLK_TCK))
      threads = field(20)
      residentBytes = field(24) * Int(getpagesize())
    }

    /// Reads the current state.
    package func state() -> State {
      let letters = Self.threadFolders(of: id).compactMap { Self.fields(of: "\($0)/stat").first }
      if letters.contains(where: "DTt".contains) { return .stalled }
      return letters.count { $0 == "R" } > observingThreads ? .runnable : .sleeping
    }

    /// Lists the running children.
    package static func children(of id: pid_t) -> [pid_t] {
      threadFolders(of: id).flatMap { text(of: "\($0)/children").split(separator: " ").compactMap { pid_t($0) } }
    }

    private static func threadFolders(of id: pid_t) -> [String] {
      let folder = "/proc/\(id)/task"
      return ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).map { "\(folder)/\($0)" }
    }

    /// The part of a `stat` file after the program's name, which is in parentheses and may contain any character.
    static func fields(of path: String) -> String {
      text(of: path).withCString { start in
        strrchr(start, Int32(UInt8(ascii: ")"))).map { String(String(cString: $0).dropFirst(2)) } ?? ""
      }
    }

    /// Reads a file in /proc. Foundation leaks a buffer whenever such a file is empty.
    private static func text(of path: String) -> String {
      let file = open(path, O_RDONLY | O_CLOEXEC)
      guard file >= 0 else { return "" }
      defer { close(file) }
      var text = ""
      while true {
        let part = String(unsafeUninitializedCapacity: 4096) { max(0, read(file, $0.baseAddress, $0.count)) }
        if part.isEmpty { return text }
        text += part
      }
    }
  #endif
}
