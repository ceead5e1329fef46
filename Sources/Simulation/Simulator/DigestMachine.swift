import Vocabulary

/// A state machine whose state is a hash of all applied entries.
///
/// Commands have no meaning before lesson 6. The hash still lets the checkers verify that two state machines applied
/// the same entries in the same order, and that a snapshot arrived intact.
public struct DigestMachine: Hashable, Sendable {
  /// The index of the last applied entry.
  public private(set) var applied = Index.zero
  /// The hash of all applied entries.
  public private(set) var digest: UInt64 = 0
  /// The server that this state machine belongs to.
  private let owner: ServerID
  /// The minimum size of a snapshot, in bytes.
  var snapshotSize: Int

  /// Creates an empty state machine whose snapshots are at least `snapshotSize` bytes long.
  public init(of owner: ServerID, snapshotSize: Int = 40) {
    self.owner = owner
    self.snapshotSize = snapshotSize
  }

  /// Applies the entry at an index.
  public mutating func apply(_ entry: Entry, at index: Index) {
    applied = index
    mix(entry.term.number)
    switch entry.content {
    case .noop: mix(0)
    case .command(let bytes): for byte in bytes { mix(UInt64(byte)) }
    case .configuration(let configuration):
      for group in configuration.groups { mix(group.bits) }
      mix(configuration.learners.bits)
    }
  }

  /// Advances the applied index without hashing the entries. The digest is meaningless afterward.
  package mutating func skip(to index: Index) { applied = index }

  private mutating func mix(_ number: UInt64) {
    digest = (digest ^ number ^ applied.number) &* 0x9E37_79B9_7F4A_7C15
    digest ^= digest >> 29
  }

  /// A copy of this state machine in its initial state.
  var reset: DigestMachine { DigestMachine(of: owner, snapshotSize: snapshotSize) }

  // MARK: Snapshots

  /// The serialized state: the applied index, the digest and the owner, followed by filler blocks that each start with
  /// a distinct number. As with real state machines, two servers produce different bytes for the same state.
  public var snapshot: [UInt8] { bytes(by: UInt64(owner.number), size: snapshotSize) }

  private func bytes(by creator: UInt64, size: Int) -> [UInt8] {
    let seed = (digest ^ creator) &* 0x9E37_79B9_7F4A_7C15
    let block = (0..<UInt64(Self.blockWords)).map { (seed &+ $0).littleEndian }
    let count = 8 * max(Self.headerWords, (size + 7) / 8)
    return [UInt8](unsafeUninitializedCapacity: count) { buffer, initialized in
      initialized = count
      let bytes = UnsafeMutableRawBufferPointer(buffer)
      block.withUnsafeBytes { block in
        for start in stride(from: 0, to: count, by: block.count) {
          let destination = UnsafeMutableRawBufferPointer(rebasing: bytes[start...].prefix(block.count))
          destination.copyMemory(from: UnsafeRawBufferPointer(rebasing: block.prefix(destination.count)))
          bytes.storeBytes(of: (seed &+ UInt64(start)).littleEndian, toByteOffset: start, as: UInt64.self)
        }
      }
      for (word, number) in [applied.number, digest, creator].enumerated() {
        bytes.storeBytes(of: number.littleEndian, toByteOffset: 8 * word, as: UInt64.self)
      }
    }
  }

  /// Restores the state from a snapshot. Returns false and leaves the state unchanged if the snapshot is invalid.
  public mutating func restore(_ snapshot: [UInt8]) -> Bool {
    guard snapshot.count >= 8 * Self.headerWords else { return false }
    let header = (0..<Self.headerWords).map { word in
      snapshot[(8 * word)..<(8 * word + 8)].reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }
    var restored = self
    restored.applied = Index(header[0])
    restored.digest = header[1]
    guard snapshot[...].hasSameBytes(as: restored.bytes(by: header[2], size: snapshot.count)[...]) else { return false }
    self = restored
    return true
  }

  private static let headerWords = 3
  private static let blockWords = 128
}

extension ArraySlice<UInt8> {
  /// Compares two slices eight bytes at a time, because `==` is very slow for large snapshots in a debug build.
  public func hasSameBytes(as other: ArraySlice<UInt8>) -> Bool {
    guard count == other.count else { return false }
    return withUnsafeBytes { left in
      other.withUnsafeBytes { right in
        var offset = 0
        while offset + 8 <= left.count {
          let word = left.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
          guard word == right.loadUnaligned(fromByteOffset: offset, as: UInt64.self) else { return false }
          offset += 8
        }
        return left[offset...].elementsEqual(right[offset...])
      }
    }
  }
}
