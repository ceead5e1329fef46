import Foundation

/// The resource usage of this process.
enum ResourceUsage {
  /// The peak resident memory, in bytes.
  static var peakMemory: Int {
    var usage = rusage()
    #if canImport(Glibc)
      getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
    #else
      getrusage(RUSAGE_SELF, &usage)
    #endif
    // `ru_maxrss` is in bytes on macOS and in kilobytes elsewhere.
    #if canImport(Darwin)
      return usage.ru_maxrss
    #else
      return usage.ru_maxrss << 10
    #endif
  }

  /// The memory limits that Linux sets for this process: its resource limits, and those of its cgroup and that cgroup's
  /// ancestors, in either version of cgroups.
  static func memoryLimits(reading read: (String) -> String? = { try? String(contentsOfFile: $0, encoding: .utf8) })
    -> [Int]
  {
    // Libraries and stacks take address space too.
    let resources = (read("/proc/self/limits") ?? "").matches(of: /Max (data size|address space) +(\d+)/)
      .compactMap { line in Int(line.2).map { line.1 == "data size" ? $0 : $0 / 4 * 3 } }
    return resources
      + (read("/proc/self/cgroup") ?? "").matches(of: /(?m)^\d+:(memory)?:(.*)$/).flatMap { line in
        let (root, file) = line.1 == nil ? ("", "memory.max") : ("/memory", "memory.limit_in_bytes")
        let path = line.2.split(separator: "/")
        let folders = (0...path.count).map { "/sys/fs/cgroup\(root)/\(path.prefix($0).map { "\($0)/" }.joined())" }
        return folders.compactMap { read($0 + file).flatMap { Int($0.filter(\.isNumber)) } }
      }
  }

  /// The number of open file descriptors, without that of the listing itself.
  static var descriptors: Int { ((try? FileManager.default.contentsOfDirectory(atPath: "/dev/fd").count) ?? 1) - 1 }
}
