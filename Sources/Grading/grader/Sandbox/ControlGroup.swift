import Foundation

#if os(Linux)
  /// A group of processes whose memory and number the kernel limits (Documentation/admin-guide/cgroup-v1 and cgroup-v2
  /// of the kernel). What a process of the group starts is in the group, too.
  struct ControlGroup {
    /// A folder of the system that stands for a group, and the one of the group that this process comes from.
    private struct Place: Hashable {
      let folder: URL
      let former: URL
    }

    /// In version 1 each kind of limit has groups of its own.
    private let places: [Place]

    /// A kind of limit: its name, and the files that set it in the two versions.
    private struct Kind {
      let name: String
      let old: String
      let new: String
    }

    private static let memory = Kind(name: "memory", old: "memory.limit_in_bytes", new: "memory.max")
    private static let tasks = Kind(name: "pids", old: "pids.max", new: "pids.max")
    /// Groups share the processors fairly, however many threads each of them has.
    private static let processors = Kind(name: "cpu", old: "cpu.cfs_quota_us", new: "cpu.max")

    /// Whether this process can make one.
    static var isAvailable: Bool {
      guard let group = ControlGroup(mebibytes: 1 << 20, tasks: 1 << 15) else { return false }
      group.remove()
      return true
    }

    /// Makes a group, and puts this process into it. Nil where the system has none, or lets this user make none.
    ///
    /// - Parameter tasks: how many threads all processes may have together.
    init?(mebibytes: Int, tasks: Int) {
      let needed = [Self.place(with: Self.memory, mebibytes << 20), Self.place(with: Self.tasks, tasks)]
      // Of each tenth of a second as much as two processors have.
      let more = Self.place(with: Self.processors, 200_000)
      places = (needed + [more]).compactMap(\.self)
      guard !needed.contains(nil) else {
        remove()
        return nil
      }
    }

    /// Makes a group with a limit, and puts this process into it. Nil if that cannot be.
    private static func place(with kind: Kind, _ value: Int) -> Place? {
      candidates(for: kind).first { place, file in
        try? FileManager.default.createDirectory(at: place.folder, withIntermediateDirectories: false)
        if write(value, to: place.folder.appending(path: file)) && write(getpid(), to: place.folder.members) {
          return true
        }
        // It stays if it is in use for another kind of limit.
        rmdir(place.folder.path)
        return false
      }?.place
    }

    /// Takes this process out again, and removes the group, in which no other process must be left.
    func remove() {
      for place in Set(places) {
        _ = Self.write(getpid(), to: place.former.members)
        rmdir(place.folder.path)
      }
    }

    /// Where a group with this kind of limit may be made, and the file there that sets it.
    private static func candidates(for kind: Kind) -> [(place: Place, file: String)] {
      let system = URL(filePath: "/sys/fs/cgroup")
      let name = "raftlabs-\(getpid())"
      // Lines like `4:memory:/user` in version 1, and `0::/user` in version 2.
      let lines = ((try? String(contentsOfFile: "/proc/self/cgroup", encoding: .utf8)) ?? "").split(separator: "\n")
      return lines.flatMap { line -> [(Place, String)] in
        let parts = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count == 3 else { return [] }
        let own = system.appending(path: "\(parts[1])\(parts[2])")
        if parts[1].split(separator: ",").contains(Substring(kind.name)) {
          return [(Place(folder: own.appending(path: name), former: own), kind.old)]
        }
        guard parts[1].isEmpty else { return [] }
        // In version 2 a group with processes of its own has no limited groups in it, so the one around it comes first.
        return [own.deletingLastPathComponent(), own].map {
          (Place(folder: $0.appending(path: name), former: own), kind.new)
        }
      }
    }

    private static func write(_ value: some BinaryInteger, to file: URL) -> Bool {
      guard let handle = FileHandle(forWritingAtPath: file.path) else { return false }
      return (try? handle.write(contentsOf: Data("\(value)".utf8))) != nil && (try? handle.close()) != nil
    }
  }

  extension URL {
    /// The file that a process is written to, to put it into a group.
    fileprivate var members: URL { appending(path: "cgroup.procs") }
  }
#else
  /// macOS has no groups of processes with limits.
  struct ControlGroup {
    static let isAvailable = false

    init?(mebibytes: Int, tasks: Int) { return nil }
    func remove() {}
  }
#endif
