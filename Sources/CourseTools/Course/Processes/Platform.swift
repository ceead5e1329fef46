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

  /// Runs one iteration of a long loop, and releases the temporary objects that Foundation creates on macOS.
  package static func withAutoreleasePool<Result>(_ body: () throws -> Result) rethrows -> Result {
    #if canImport(ObjectiveC)
      try autoreleasepool(invoking: body)
    #else
      try body()
    #endif
  }

  #if canImport(Darwin)
    static func emptySpawnActions() -> SpawnActions { nil }
    static func emptySpawnAttributes() -> SpawnAttributes { nil }

    /// macOS does not report this.
    static func unlinkedFileBytes(of process: pid_t) -> Int { 0 }
  #else
    static func emptySpawnActions() -> SpawnActions { posix_spawn_file_actions_t() }
    static func emptySpawnAttributes() -> SpawnAttributes { posix_spawnattr_t() }

    /// The size of a process's open files that are unlinked or anonymous, in bytes.
    static func unlinkedFileBytes(of process: pid_t) -> Int {
      let folder = "/proc/\(process)/fd"
      return ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).reduce(0) { sum, name in
        var status = stat()
        guard stat("\(folder)/\(name)", &status) == 0, status.st_mode & S_IFMT == S_IFREG, status.st_nlink == 0 else {
          return sum
        }
        return sum + Int(status.st_blocks) * 512
      }
    }
  #endif
}
