/// A dictionary of keys and values that is never copied or resized as a whole.
///
/// Snapshots are taken from a copy of the state, and Swift copies a whole dictionary on the first write after it is
/// shared. A partition therefore consists of small dictionaries, and splits one of them whenever they become too full
/// on average (linear hashing: Litwin, VLDB 1980).
struct KeyPartition: Sendable {
  typealias Key = [UInt8]

  /// A key that is hashed in one step, whereas an array is hashed byte by byte.
  struct BucketKey: Hashable {
    let bytes: Key

    func hash(into hasher: inout Hasher) { bytes.withUnsafeBytes { hasher.combine(bytes: $0) } }
  }

  private(set) var buckets: [[BucketKey: [UInt8]]] = [[:]]
  private(set) var count = 0

  static let keysPerBucket = 256

  /// The keys and values, in no particular order.
  var elements: some Sequence<(key: Key, value: [UInt8])> { buckets.joined().lazy.map { ($0.key.bytes, $0.value) } }

  subscript(key: Key) -> [UInt8]? { buckets[bucket(of: key)][BucketKey(bytes: key)] }

  /// Sets a key's value, and returns its old one.
  mutating func updateValue(_ value: [UInt8], forKey key: Key) -> [UInt8]? {
    if let old = buckets[bucket(of: key)].updateValue(value, forKey: BucketKey(bytes: key)) { return old }
    count += 1
    if count > buckets.count * Self.keysPerBucket { split() }
    return nil
  }

  /// Appends to the value of an existing key, in place.
  mutating func append(_ value: [UInt8], to key: Key) { buckets[bucket(of: key)][BucketKey(bytes: key)]? += value }

  mutating func removeValue(forKey key: Key) -> [UInt8]? {
    guard let old = buckets[bucket(of: key)].removeValue(forKey: BucketKey(bytes: key)) else { return nil }
    count -= 1
    return old
  }

  /// The largest power of two that does not exceed the number of buckets.
  private var level: Int { 1 << (Int.bitWidth - 1 - buckets.count.leadingZeroBitCount) }

  private func bucket(of key: Key) -> Int {
    guard buckets.count > 1 else { return 0 }
    // The hash's low bits have chosen the partition. The multiplication mixes all of them into the high ones.
    let bucket = Int((KeySpace.hash(of: key) &* 0x9E37_79B9_7F4A_7C15) >> 40) & (2 * level - 1)
    return bucket < buckets.count ? bucket : bucket - level
  }

  private mutating func split() {
    let next = buckets.count - level
    let old = buckets[next]
    buckets[next] = Dictionary(minimumCapacity: Self.keysPerBucket)
    buckets.append(Dictionary(minimumCapacity: Self.keysPerBucket))
    for (key, value) in old { buckets[bucket(of: key.bytes)][key] = value }
  }
}

// The number of buckets depends on the partition's history, so it is not compared.
extension KeyPartition: Hashable {
  static func == (one: Self, other: Self) -> Bool {
    one.count == other.count && one.elements.allSatisfy { other[$0.key] == $0.value }
  }

  func hash(into hasher: inout Hasher) { hasher.combine(count) }
}
