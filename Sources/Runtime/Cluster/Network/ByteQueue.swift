/// A FIFO byte buffer that reuses its storage.
struct ByteQueue {
  private var storage: [UInt8] = []
  /// The number of bytes at the front of the storage that have been removed.
  private var start = 0

  /// The maximum capacity that an empty queue retains.
  var retainedCapacity = 1 << 12

  var bytes: ArraySlice<UInt8> { storage[start...] }
  var count: Int { storage.count - start }
  /// The bytes allocated for the contents. What an empty queue retains is not counted.
  var memory: Int { storage.isEmpty ? 0 : storage.capacity }

  /// Calls `add` to append bytes.
  mutating func append(_ add: (inout [UInt8]) -> Void) {
    // Compaction moves fewer bytes than were removed, so the amortized cost per byte is constant.
    if start > count {
      if storage.capacity <= retainedCapacity { storage.removeFirst(start) } else { storage = Array(bytes) }
      start = 0
    }
    add(&storage)
  }

  mutating func removeFirst(_ count: Int) {
    precondition(count <= self.count, "only queued bytes can be removed")
    start += count
    guard start >= storage.count else { return }
    storage.removeAll(keepingCapacity: storage.capacity <= retainedCapacity)
    start = 0
  }
}
