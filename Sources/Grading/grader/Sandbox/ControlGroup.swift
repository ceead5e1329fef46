import Foundation

#if os(Linux)
  /// A cgroup that limits the total memory, tasks and CPU bandwidth of this process and the descendants that it starts
  /// afterwards (see Documentation/admin-guide/cgroup-v1 and cgroup-v2 in the kernel).
  ///
  /// The kernel enforces the limits immediately, whereas a fork bomb or a burst of allocations can outrun polling. Swap
  /// and disk usage are not limited. The cgroup's files belong to the grader's user, so only the sandbox's restrictions
  /// on writing keep a member from raising the limits or leaving.
  struct ControlGroup {
    /// The directory of a cgroup, and that of the cgroup that this process was in before it joined.
    private struct JoinedGroup: Hashable {
      let folder: URL
      let previous: URL
    }

    /// One entry per controller, because cgroup v1 can mount each controller as a separate hierarchy.
    private let joinedGroups: [JoinedGroup]

    /// A controller: its name, and the file that sets its limit in cgroup v1 and v2.
    private struct Controller {
      let name: String
      let v1File: String
      let v2File: String
    }

    private static let memory = Controller(name: "memory", v1File: "memory.limit_in_bytes", v2File: "memory.max")
    private static let tasks = Controller(name: "pids", v1File: "pids.max", v2File: "pids.max")
    /// Caps CPU bandwidth, so that a submission with many threads cannot starve those that are graded in parallel.
    private static let cpu = Controller(name: "cpu", v1File: "cpu.cfs_quota_us", v2File: "cpu.max")

    /// Whether this process can create a cgroup. The check briefly moves the process into one with generous limits.
    static var isAvailable: Bool {
      guard let group = ControlGroup(mebibytes: 1 << 20, tasks: 1 << 15) else { return false }
      group.remove()
      return true
    }

    /// Creates a cgroup and moves this process into it. Returns nil unless both the memory limit and the task limit can
    /// be set. The CPU limit is best effort.
    ///
    /// - Parameter tasks: the maximum number of threads in all processes together.
    init?(mebibytes: Int, tasks: Int) {
      let needed = [Self.join(with: Self.memory, mebibytes << 20), Self.join(with: Self.tasks, tasks)]
      // A quota of 200 ms in each default period of 100 ms, which is equivalent to two CPUs.
      let cpuGroup = Self.join(with: Self.cpu, 200_000)
      joinedGroups = (needed + [cpuGroup]).compactMap(\.self)
      guard !needed.contains(nil) else {
        remove()
        return nil
      }
    }

    /// Sets a controller's limit in the first candidate cgroup that accepts it, and moves this process there. Returns
    /// nil if none does.
    private static func join(with controller: Controller, _ value: Int) -> JoinedGroup? {
      candidates(for: controller).first { group, file in
        try? FileManager.default.createDirectory(at: group.folder, withIntermediateDirectories: false)
        if write(value, to: group.folder.appending(path: file)) && write(getpid(), to: group.folder.procsFile) {
          return true
        }
        // This fails harmlessly if the process has already joined the cgroup for another controller.
        rmdir(group.folder.path)
        return false
      }?.group
    }

    /// Moves this process back and removes the cgroup. The cgroup remains if it still contains other processes.
    func remove() {
      for group in Set(joinedGroups) {
        _ = Self.write(getpid(), to: group.previous.procsFile)
        rmdir(group.folder.path)
      }
    }

    /// The directories in which to try creating a cgroup for a controller, each with the name of its limit file.
    private static func candidates(for controller: Controller) -> [(group: JoinedGroup, file: String)] {
      let system = URL(filePath: "/sys/fs/cgroup")
      let name = "raftlabs-\(getpid())"
      // A line has the form `4:memory:/user` in cgroup v1, and `0::/user` in v2.
      let lines = ((try? String(contentsOfFile: "/proc/self/cgroup", encoding: .utf8)) ?? "").split(separator: "\n")
      return lines.flatMap { line -> [(JoinedGroup, String)] in
        let parts = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count == 3 else { return [] }
        let current = system.appending(path: "\(parts[1])\(parts[2])")
        if parts[1].split(separator: ",").contains(Substring(controller.name)) {
          return [(JoinedGroup(folder: current.appending(path: name), previous: current), controller.v1File)]
        }
        guard parts[1].isEmpty else { return [] }
        // In v2, a non-root cgroup that contains processes cannot enable the memory controller for its children, so try
        // a sibling first. A sibling is not subject to the limits of this process's current cgroup.
        return [current.deletingLastPathComponent(), current].map {
          (JoinedGroup(folder: $0.appending(path: name), previous: current), controller.v2File)
        }
      }
    }

    private static func write(_ value: some BinaryInteger, to file: URL) -> Bool {
      guard let handle = FileHandle(forWritingAtPath: file.path) else { return false }
      return (try? handle.write(contentsOf: Data("\(value)".utf8))) != nil && (try? handle.close()) != nil
    }
  }

  extension URL {
    /// The cgroup's member list. Writing a PID to it moves that process into the cgroup.
    fileprivate var procsFile: URL { appending(path: "cgroup.procs") }
  }
#else
  /// macOS has no cgroups, so these limits are enforced only by polling.
  struct ControlGroup {
    static let isAvailable = false

    init?(mebibytes: Int, tasks: Int) { return nil }
    func remove() {}
  }
#endif
