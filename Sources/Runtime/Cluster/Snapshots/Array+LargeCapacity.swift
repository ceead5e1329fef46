#if canImport(Glibc)
  import Glibc
#endif

extension [UInt8] {
  /// Reserves space that is about to be filled. On Linux, it asks for huge pages, because faulting in small ones takes
  /// longer than copying a snapshot into them.
  mutating func reserveLargeCapacity(_ count: Int) {
    reserveCapacity(count)
    #if canImport(Glibc)
      let hugePage = 1 << 21
      // From this size on, the allocation normally has a mapping of its own.
      guard count >= 16 * hugePage else { return }
      withUnsafeMutableBytes { bytes in
        let start = (Int(bitPattern: bytes.baseAddress) + hugePage - 1) & -hugePage
        _ = madvise(UnsafeMutableRawPointer(bitPattern: start), (count - hugePage) & -hugePage, MADV_HUGEPAGE)
      }
    #endif
  }
}
