#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// What this process uses of the system.
enum ProcessUse {
  /// The most memory that it has had so far, in bytes.
  static var peakMemory: Int {
    var use = rusage()
    #if canImport(Glibc)
      getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &use)
    #else
      getrusage(RUSAGE_SELF, &use)
    #endif
    // The system counts in bytes on macOS, and in kilobytes elsewhere.
    #if canImport(Darwin)
      return use.ru_maxrss
    #else
      return use.ru_maxrss << 10
    #endif
  }

  /// How many files and sockets are open.
  static var descriptors: Int {
    guard let folder = opendir("/dev/fd") else { return 0 }
    defer { closedir(folder) }
    var count = 0
    while readdir(folder) != nil { count += 1 }
    // The folder itself is open, and it lists "." and "..".
    return max(0, count - 3)
  }
}
