#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// Provides enough stack for a state machine with recursive values. On macOS, a thread has only 512 KiB by default.
package enum LargeStack {
  /// The stack size of every thread that runs a state machine, in bytes.
  package static let size = 8 << 20

  private final class Work {
    let body: () -> Void

    init(_ body: @escaping () -> Void) { self.body = body }
  }

  /// Runs `body` on a new thread, and waits for it. If no thread can be created, it uses the current one.
  static func run(_ body: @escaping () -> Void) {
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    defer { pthread_attr_destroy(&attributes) }
    pthread_attr_setstacksize(&attributes, size)
    let thread = UnsafeMutablePointer<Handle>.allocate(capacity: 1)
    defer { thread.deallocate() }
    withExtendedLifetime(Work(body)) { work in
      let error = pthread_create(
        thread, &attributes,
        { pointer in
          (pointer as UnsafeMutableRawPointer?).map { Unmanaged<Work>.fromOpaque($0).takeUnretainedValue().body() }
          return nil
        }, Unmanaged.passUnretained(work).toOpaque())
      guard error == 0, let started = thread.pointee as pthread_t? else { return body() }
      pthread_join(started, nil)
    }
  }

  #if canImport(Glibc)
    private typealias Handle = pthread_t
  #else
    private typealias Handle = pthread_t?
  #endif
}
