import Foundation

/// A value behind a lock.
///
/// On Linux, Thread Sanitizer does not recognize a contended `Mutex`, and would report false races in users' programs.
final class Locked<Value>: @unchecked Sendable {
  private var value: Value
  private let lock = NSLock()

  init(_ value: sending Value) { self.value = value }

  func withLock<Result: Sendable, Failure>(_ body: (inout Value) throws(Failure) -> Result) throws(Failure) -> Result {
    lock.lock()
    defer { lock.unlock() }
    return try body(&value)
  }
}
