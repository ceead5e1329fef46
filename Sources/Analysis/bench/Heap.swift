#if canImport(Darwin)
  import Darwin

  /// Returns the size of this process's live heap allocations, in bytes.
  func heapBytes() -> Int {
    var heap = malloc_statistics_t()
    malloc_zone_statistics(nil, &heap)
    return heap.size_in_use
  }
#else
  import Foundation

  /// Returns this process's resident set size, in bytes.
  func heapBytes() -> Int {
    let pages = (try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8))?.split(separator: " ").dropFirst()
      .first
    return (pages.flatMap { Int($0) } ?? 0) * sysconf(Int32(_SC_PAGESIZE))
  }
#endif
