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
      let former: URL
    }

    /// One entry per controller, because cgroup v1 can mount each controller as a separate hierarchy.
    private let places: [JoinedGroup]

    /// A controller: its name, and the file that sets its limit in cgroup v1 (`old`) and v2 (`new`).
    private struct Controller {
      let name: String
      let old: String
      let new: String
    }

    private static let memory = Controller(name: "memory", old: "memory.limit_in_bytes", new: "memory.max")
    private static let tasks = Controller(name: "pids", old: "pids.max", new: "pids.max")
    /// Caps CPU bandwidth, so that a submission with many threads cannot starve those that are graded in parallel.
    private static let processors = Controller(name: "cpu", old: "cpu.cfs_quota_us", new: "cpu.max")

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
      let needed = [Self.place(with: Self.memory, mebibytes << 20), Self.place(with: Self.tasks, tasks)]
      // A quota of 200 ms in each default period of 100 ms, which is equivalent to two CPUs.
      let more = Self.place(with: Self.processors, 200_000)
      places = (needed + [more]).compactMap(\.self)
      guard !needed.contains(nil) else {
        remove()
        return nil
      }
    }

    /// Sets a controller's limit in the first candidate cgroup that accepts it, and moves this process there. Returns
    /// nil if none does.
    private static func place(with kind: Controller, _ value: Int) -> JoinedGroup? {
      candidates(for: kind).first { place, file in
        try? FileManager.default.createDirectory(at: place.folder, withIntermediateDirectories: false)
        if write(value, to: place.folder.appending(path: file)) && write(getpid(), to: place.folder.members) {
          return true
        }
        // This fails harmlessly if the process has already joined the cgroup for another controller.
        rmdir(place.folder.path)
        return false
      }?.place
    }

    /// Moves this process back and removes the cgroup. The cgroup remains if it still contains other processes.
    func remove() {
      for place in Set(places) {
        _ = Self.write(getpid(), to: place.former.members)
        rmdir(place.folder.path)
      }
    }

    /// The directories in which to try creating a cgroup for a controller, each with the name of its limit file.
    private static func candidates(for kind: Controller) -> [(place: JoinedGroup, file: String)] {
      let system = URL(filePath: "/sys/fs/cgroup")
      let name = "raftlabs-\(getpid())"
      // A line has the form `4:memory:/user` in cgroup v1, and `0::/user` in v2.
      let lines = ((try? String(contentsOfFile: "/proc/self/cgroup", encoding: .utf8)) ?? "").split(separator: "\n")
      return lines.flatMap { line -> [(JoinedGroup, String)] in
        let parts = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count == 3 else { return [] }
        let own = system.appending(path: "\(parts[1])\(parts[2])")
        if parts[1].split(separator: ",").contains(Substring(kind.name)) {
          return [(JoinedGroup(folder: own.appending(path: name), former: own), kind.old)]
        }
        guard parts[1].isEmpty else { return [] }
        // In v2, a non-root cgroup that contains processes cannot enable the memory controller for its children, so try
        // a sibling first. A sibling is not subject to the limits of this process's current cgroup.
        return [own.deletingLastPathComponent(), own].map {
          (JoinedGroup(folder: $0.appending(path: name), former: own), kind.new)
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
    fileprivate var members: URL { appending(path: "cgroup.procs") }
  }
#else
  /// macOS has no cgroups, so these limits are enforced only by polling.
  struct ControlGroup {
    static let isAvailable = false

    init?(mebibytes: Int, tasks: Int) { return nil }
    func remove() {}
  }
#endif
