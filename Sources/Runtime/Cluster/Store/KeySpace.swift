import Bytes

/// The keys and values of a group, partitioned by a hash of the key.
///
/// A snapshot lists the keys by partition, and the `SCAN` cursor is a partition number.
struct KeySpace: Hashable, Sendable {
  typealias Key = [UInt8]

  static let partitionCount = 1024
  /// Beyond this limit, all watches are dropped and their transactions fail.
  static let maxWatchedKeys = 1 << 14

  private(set) var partitions = [KeyPartition](repeating: KeyPartition(), count: partitionCount)
  /// The number of keys.
  private(set) var count = 0
  /// The bytes that the keys and values take in a snapshot, including their two lengths.
  private(set) var size = 0
  /// The sum of the values' checksums, each times its key's hash. Replicas compare it, so it is part of the protocol.
  private(set) var checksum: UInt64 = 0
  /// The watched keys that have not been written since, each with the number of the first `WATCH` that named it.
  private var watched: [Key: Int64] = [:]
  private var lastWatch: Int64 = 0

  init() {}

  subscript(key: Key) -> [UInt8]? { partitions[Self.partition(of: key)][key] }

  /// A hash that is the same on every server (FNV-1a).
  static func hash(of key: Key) -> UInt64 { key.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 } }

  private static func partition(of key: Key) -> Int { Int(hash(of: key) % UInt64(partitionCount)) }

  /// A value's checksum, or 0 for none. Each word counts separately, so an append can skip the words before `start`.
  private static func checksum(of value: [UInt8]?, from start: Int = 0) -> UInt64 {
    guard let value else { return 0 }
    var sum = UInt64(value.count + 1)
    var offset = start & ~7
    value.withUnsafeBytes { bytes in
      while offset < bytes.count {
        let isWhole = offset + 8 <= bytes.count
        let word =
          isWhole
          ? bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self).littleEndian
          : bytes[offset...].reduce(0) { $0 << 8 | UInt64($1) }
        let mixed = (word &+ UInt64(offset) &* 0x100_0000_01B3) &* 0x9E37_79B9_7F4A_7C15
        sum &+= mixed ^ mixed >> 32
        offset += 8
      }
    }
    return sum
  }

  // MARK: Writes

  mutating func set(_ key: Key, to value: [UInt8]) {
    let hash = Self.hash(of: key)
    let old = partitions[Int(hash % UInt64(Self.partitionCount))].updateValue(value, forKey: key)
    if old == nil { count += 1 }
    size += value.count - (old?.count ?? 0) + (old == nil ? 8 + key.count : 0)
    checksum &+= (Self.checksum(of: value) &- Self.checksum(of: old)) &* (hash | 1)
    touch(key)
  }

  /// Appends to a value in place.
  mutating func append(_ value: [UInt8], to key: Key) {
    guard let end = self[key]?.count else { return set(key, to: value) }
    let old = Self.checksum(of: self[key], from: end)
    partitions[Self.partition(of: key)].append(value, to: key)
    checksum &+= (Self.checksum(of: self[key], from: end) &- old) &* (Self.hash(of: key) | 1)
    size += value.count
    touch(key)
  }

  /// Removes a key, and returns whether it existed.
  @discardableResult
  mutating func remove(_ key: Key) -> Bool {
    guard let old = partitions[Self.partition(of: key)].removeValue(forKey: key) else { return false }
    count -= 1
    size -= 8 + key.count + old.count
    checksum &-= Self.checksum(of: old) &* (Self.hash(of: key) | 1)
    touch(key)
    return true
  }

  mutating func removeAll() {
    guard count > 0 else { return }
    let candidates = count < watched.count ? partitions.flatMap { $0.elements.map(\.key) } : Array(watched.keys)
    for key in candidates where self[key] != nil { touch(key) }
    var removed = [KeyPartition](repeating: KeyPartition(), count: Self.partitionCount)
    swap(&removed, &partitions)
    if count > 1000 || size > 1 << 24 { freeInBackground(consume removed) }
    count = 0
    size = 0
    checksum = 0
  }

  // MARK: Watches

  /// Starts watching keys, and returns the number of this watch.
  mutating func watch(_ keys: [Key]) -> Int64 {
    if watched.count + keys.count > Self.maxWatchedKeys { watched = [:] }
    lastWatch += 1
    for key in keys where watched[key] == nil { watched[key] = lastWatch }
    return lastWatch
  }

  /// Whether a key is known not to have been written since a watch began.
  func isUnchanged(_ key: Key, since watch: Int64) -> Bool { watched[key].map { $0 <= watch } ?? false }

  private mutating func touch(_ key: Key) {
    if !watched.isEmpty { watched[key] = nil }
  }

  // MARK: Snapshots

  /// A `Batch` of the partitions, each a `Batch` of keys and values in the order of the keys. Once a key has been
  /// watched, the number of the last watch follows, and then each watched key with its number.
  ///
  /// The result starts with `prefix`, and is allocated only once.
  func serialized(after prefix: [UInt8] = []) -> [UInt8] {
    var bytes = prefix
    let watchesSize = watched.keys.reduce(8) { $0 + 12 + $1.count }
    bytes.reserveLargeCapacity(prefix.count + 4 * Self.partitionCount + size + watchesSize)
    for partition in partitions {
      let start = bytes.count
      bytes.append(number: 0 as UInt32)
      for (key, value) in partition.elements.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
        Batch.append(key, to: &bytes)
        Batch.append(value, to: &bytes)
      }
      bytes.replace(number: UInt32(bytes.count - start - 4), at: start)
    }
    guard lastWatch > 0 else { return bytes }
    bytes.append(number: lastWatch)
    for (key, watch) in watched.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
      Batch.append(key, to: &bytes)
      bytes.append(number: watch)
    }
    return bytes
  }

  /// Restores the state from a snapshot.
  init(serialized bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    for _ in 0..<Self.partitionCount {
      var partition = ByteReader(try reader.slice(Int(try reader.number() as UInt32)))
      while !partition.isAtEnd { set(try Batch.item(from: &partition), to: try Batch.item(from: &partition)) }
    }
    if !reader.isAtEnd { lastWatch = try reader.number() }
    while !reader.isAtEnd {
      let key = try Batch.item(from: &reader)
      watched[key] = try reader.number() as Int64
    }
  }
}
