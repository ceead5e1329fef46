import Foundation

/// Blocks the calling thread.
func sleep(for duration: Duration) { usleep(useconds_t(clamping: duration.nanoseconds / 1000)) }

/// When a file was created, in nanoseconds since 1970, or nil if the system or the file system does not record it.
/// Unlike the ctime, it does not advance when the file's owner, permissions or other metadata change.
func birthTime(of path: String) -> Int? {
  #if canImport(Darwin)
    var status = stat()
    guard stat(path, &status) == 0, status.st_birthtimespec.tv_sec > 0 else { return nil }
    return status.st_birthtimespec.tv_sec &* 1_000_000_000 &+ status.st_birthtimespec.tv_nsec
  #else
    // Swift does not import statx(2). Its result has the same 256-byte layout on every architecture.
    typealias Statx = @convention(c) (Int32, UnsafePointer<CChar>, Int32, UInt32, UnsafeMutableRawPointer) -> Int32
    guard let symbol = dlsym(nil, "statx") else { return nil }
    let birthTimeMask: UInt32 = 0x800
    var buffer = [Int64](repeating: 0, count: 32)
    guard unsafeBitCast(symbol, to: Statx.self)(AT_FDCWD, path, 0, birthTimeMask, &buffer) == 0 else { return nil }
    return buffer.withUnsafeBytes { status in
      guard status.load(as: UInt32.self) & birthTimeMask != 0 else { return nil }
      let seconds = status.load(fromByteOffset: 80, as: Int64.self)
      return Int(
        truncatingIfNeeded: seconds &* 1_000_000_000 &+ Int64(status.load(fromByteOffset: 88, as: UInt32.self)))
    }
  #endif
}

/// The current time in the format of the HTTP `Date` header.
func httpDate() -> String { utcTime(systemNanoseconds(), format: "%a, %d %b %Y %H:%M:%S GMT") }

/// Formats nanoseconds since 1970 with `strftime`.
func utcTime(_ nanoseconds: Int, format: String) -> String {
  var now = time_t(nanoseconds / 1_000_000_000)
  var parts = tm()
  var text = [CChar](repeating: 0, count: 40)
  gmtime_r(&now, &parts)
  let count = strftime(&text, 40, format, &parts)
  return String(decoding: text.prefix(count).map { UInt8(bitPattern: $0) }, as: UTF8.self)
}

/// The wall-clock time in nanoseconds since 1970.
func systemNanoseconds() -> Int {
  var time = timespec()
  clock_gettime(CLOCK_REALTIME, &time)
  return time.tv_sec * 1_000_000_000 + time.tv_nsec
}
