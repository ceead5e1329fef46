#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// Lowers the calling thread's priority. On macOS, the queue's quality of service already does this.
func giveWay() {
  #if canImport(Glibc)
    setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, 10)
  #elseif canImport(Musl)
    setpriority(PRIO_PROCESS, 0, 10)
  #endif
}

/// Blocks the calling thread.
func sleep(for duration: Duration) { usleep(useconds_t(clamping: duration.nanoseconds / 1000)) }

/// A file's ctime, in nanoseconds since 1970. Unlike the modification time, it cannot be preserved by a copy.
func changeTime(of path: String) -> Int? {
  var status = stat()
  guard stat(path, &status) == 0 else { return nil }
  #if canImport(Darwin)
    let time = status.st_ctimespec
  #else
    let time = status.st_ctim
  #endif
  return time.tv_sec &* 1_000_000_000 &+ time.tv_nsec
}

/// The current time in the format of the HTTP `Date` header.
func httpDate() -> String {
  var (now, parts, text) = (time(nil), tm(), [CChar](repeating: 0, count: 40))
  gmtime_r(&now, &parts)
  let count = strftime(&text, 40, "%a, %d %b %Y %H:%M:%S GMT", &parts)
  return String(decoding: text.prefix(count).map { UInt8(bitPattern: $0) }, as: UTF8.self)
}

/// The wall-clock time in nanoseconds since 1970.
func systemNanoseconds() -> Int {
  var time = timespec()
  clock_gettime(CLOCK_REALTIME, &time)
  return time.tv_sec * 1_000_000_000 + time.tv_nsec
}
