#if canImport(Glibc)
  import Glibc
#endif

/// Configures glibc's allocator for a server. This affects the whole process, so the library leaves it to the program.
func configureAllocator() {
  #if canImport(Glibc)
    // Swift does not import malloc.h.
    guard let symbol = dlsym(nil, "mallopt") else { return }
    let mallopt = unsafeBitCast(symbol, to: (@convention(c) (Int32, Int32) -> Int32).self)
    let trimThreshold: Int32 = -1
    let mmapThreshold: Int32 = -3
    let maxArenas: Int32 = -8
    // By default, the buffers of a large batch go back to the kernel, and the next batch faults them in again.
    _ = mallopt(mmapThreshold, 32 << 20)
    _ = mallopt(trimThreshold, 64 << 20)
    // With an arena per thread, the event loop could not reuse the memory of values that the snapshot thread restored.
    _ = mallopt(maxArenas, 1)
  #endif
}
