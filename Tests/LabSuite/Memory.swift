import Foundation

/// Returns the peak resident memory of this process in MiB. Linux reports it in KiB, and macOS in bytes.
func peakMemoryMiB() -> Int {
  var usage = rusage()
  #if os(Linux)
    getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
    return Int(usage.ru_maxrss) / 1024
  #else
    getrusage(RUSAGE_SELF, &usage)
    return Int(usage.ru_maxrss) / (1024 * 1024)
  #endif
}
