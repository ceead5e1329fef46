import Foundation

/// An rlimit, which applies to one process and is inherited by its children.
enum ResourceLimit {
  case coreDumpSize, fileSize, cpuTime

  /// Sets both the soft and the hard limit, so that an unprivileged process cannot raise it again. Errors are ignored,
  /// and leave the inherited limit in place.
  static func set(_ resource: ResourceLimit, to value: UInt) {
    var limit = rlimit(rlim_cur: rlim_t(value), rlim_max: rlim_t(value))
    let known = (coreDumpSize: RLIMIT_CORE, fileSize: RLIMIT_FSIZE, cpuTime: RLIMIT_CPU)
    let chosen =
      switch resource {
      case .coreDumpSize: known.coreDumpSize
      case .fileSize: known.fileSize
      case .cpuTime: known.cpuTime
      }
    #if canImport(Glibc)
      setrlimit(Int32(chosen.rawValue), &limit)
    #else
      setrlimit(chosen, &limit)
    #endif
  }
}
