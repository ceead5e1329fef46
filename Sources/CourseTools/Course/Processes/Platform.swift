import Foundation

// Process functions that differ between Linux and macOS.

#if canImport(Darwin)
  typealias SpawnActions = posix_spawn_file_actions_t?
  typealias SpawnAttributes = posix_spawnattr_t?
#else
  typealias SpawnActions = posix_spawn_file_actions_t
  typealias SpawnAttributes = posix_spawnattr_t
#endif

package enum Platform {
  /// The free space on the file system that contains a folder.
  static func freeMebibytes(at folder: URL) -> Int {
    var status = statvfs()
    return statvfs(folder.path, &status) == 0 ? (Int(status.f_bavail) * Int(status.f_frsize)) >> 20 : .max
  }

  #if canImport(Darwin)
    static func noActions() -> SpawnActions { nil }
    static func noAttributes() -> SpawnAttributes { nil }

    /// The running children of a process.
    package static func children(of process: pid_t) -> [pid_t] {
      var found = [pid_t](repeating: 0, count: 1024)
      let count = proc_listchildpids(process, &found, Int32(found.count * MemoryLayout<pid_t>.stride))
      return Array(found.prefix(Int(max(0, count))))
    }

    /// How many threads a process has.
    package static func threads(of process: pid_t) -> Int {
      var info = proc_taskinfo()
      let size = Int32(MemoryLayout<proc_taskinfo>.size)
      return proc_pidinfo(process, PROC_PIDTASKINFO, 0, &info, size) == size ? Int(info.pti_threadnum) : 0
    }

    /// The resident memory of a process, in bytes.
    package static func memory(of process: pid_t) -> Int {
      var usage = rusage_info_v0()
      let result = withUnsafeMutablePointer(to: &usage) {
        $0.withMemoryRebound(to: rusage_info_t?.self, capacity: 1) {
          proc_pid_rusage(process, RUSAGE_INFO_V0, $0)
        }
      }
      return result == 0 ? Int(usage.ri_resident_size) : 0
    }

    /// The CPU time of a process, in seconds.
    static func processorSeconds(of process: pid_t) -> Double {
      var info = proc_taskinfo()
      let size = Int32(MemoryLayout<proc_taskinfo>.size)
      guard proc_pidinfo(process, PROC_PIDTASKINFO, 0, &info, size) == size else { return 0 }
      var scale = mach_timebase_info()
      mach_timebase_info(&scale)
      let ticks = Double(info.pti_total_user + info.pti_total_system)
      return ticks * Double(scale.numer) / Double(scale.denom) / 1e9
    }

    /// macOS does not report this.
    static func unlistedBytes(of process: pid_t) -> Int { 0 }
  #else
    static func noActions() -> SpawnActions { posix_spawn_file_actions_t() }
    static func noAttributes() -> SpawnAttributes { posix_spawnattr_t() }

    /// The running children of a process.
    package static func children(of process: pid_t) -> [pid_t] {
      let threads = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(process)/task")) ?? []
      return threads.flatMap { numbers(in: "/proc/\(process)/task/\($0)/children").map(pid_t.init) }
    }

    /// How many threads a process has.
    package static func threads(of process: pid_t) -> Int {
      (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(process)/task").count) ?? 0
    }

    /// The resident memory of a process, in bytes.
    package static func memory(of process: pid_t) -> Int {
      numbers(in: "/proc/\(process)/statm").dropFirst().first.map { $0 * Int(getpagesize()) } ?? 0
    }

    /// The CPU time of a process and its terminated children, in seconds.
    static func processorSeconds(of process: pid_t) -> Double {
      guard let data = FileManager.default.contents(atPath: "/proc/\(process)/stat") else { return 0 }
      // The program name, in parentheses, may contain spaces. The times are fields 14 to 17.
      let fields = String(decoding: data, as: UTF8.self).split(separator: ")").last?.split(separator: " ") ?? []
      return fields.dropFirst(11).prefix(4).reduce(0) { $0 + (Double($1) ?? 0) } / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    /// The size of a process's open files that are unlinked or anonymous, in bytes.
    static func unlistedBytes(of process: pid_t) -> Int {
      let folder = "/proc/\(process)/fd"
      return ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).reduce(0) { sum, name in
        var status = stat()
        guard stat("\(folder)/\(name)", &status) == 0, status.st_mode & S_IFMT == S_IFREG, status.st_nlink == 0 else {
          return sum
        }
        return sum + Int(status.st_blocks) * 512
      }
    }

    private static func numbers(in file: String) -> [Int] {
      guard let data = FileManager.default.contents(atPath: file) else { return [] }
      return String(decoding: data, as: UTF8.self).split(whereSeparator: \.isWhitespace).compactMap { Int($0) }
    }
  #endif
}
