/// Bytes that are added at the end and removed at the front. Short messages use the same memory, one after the other.
struct ByteQueue {
  private var storage: [UInt8] = []
  /// So many bytes of the storage were removed.
  private var start = 0

  /// So many bytes of memory an empty queue keeps at most.
  private static let reserve = 1 << 12

  var bytes: ArraySlice<UInt8> { storage[start...] }
  var count: Int { storage.count - start }

  /// Has a function add bytes at the end.
  mutating func append(_ add: (inout [UInt8]) -> Void) {
    // Fewer bytes are moved than were removed, so a long queue costs no more for each byte than a short one.
    if start > count { (storage, start) = (Array(bytes), 0) }
    add(&storage)
  }

  mutating func removeFirst(_ count: Int) {
    start += count
    guard start >= storage.count else { return }
    storage.removeAll(keepingCapacity: storage.capacity <= Self.reserve)
    start = 0
  }
}
