/// Shortens the input of a CRC-32C without changing the result. This is several times faster than lookup tables.
///
/// A CRC is the remainder of a polynomial division, so subtracting any multiple of the divisor preserves it. One
/// multiple of CRC-32C's divisor has only six terms: x^209 + x^144 + x^54 + x^39 + x^14 + 1. Squaring it seven times
/// replaces x with x^128, which is a shift by a 16-byte block. A block can therefore be removed from the front of the
/// input by XORing it into the blocks that are 65, 155, 170, 195 and 209 places later.
@usableFromInline
package enum CRCFolding {
  private typealias Block = SIMD4<UInt32>
  @inlinable static var blockSize: Int { 16 }
  @inlinable static var degree: Int { 209 }

  /// Returns the bytes to process in place of `bytes`, and adjusts the CRC's current `remainder` to match.
  @inlinable
  package static func shorten(_ bytes: ArraySlice<UInt8>, remainder: inout UInt32) -> ArraySlice<UInt8> {
    bytes.count < 2 * degree * blockSize ? bytes : folded(bytes, remainder: &remainder)
  }

  @usableFromInline
  static func folded(_ bytes: ArraySlice<UInt8>, remainder: inout UInt32) -> ArraySlice<UInt8> {
    let removed = bytes.count / blockSize - degree
    var rest = Array(copying: bytes.dropFirst(removed * blockSize))
    // A ring of the last 256 removed blocks. It is stored twice in a row, so that looking back never wraps around.
    withUnsafeTemporaryAllocation(of: Block.self, capacity: 512) { buffer in
      buffer.initialize(repeating: .zero)
      guard let ring = buffer.baseAddress else { return }
      @inline(__always) func store(_ block: Block, at position: Int) {
        ring[position & 255] = block
        ring[position & 255 + 256] = block
      }
      @inline(__always) func fold(into bytes: UnsafeRawPointer, at position: Int) -> Block {
        let here = ring + (position & 255 + 256)
        let carry: Block = here[-65] ^ here[-155] ^ here[-170]
        return carry ^ here[-195] ^ here[-209] ^ bytes.loadUnaligned(as: Block.self)
      }
      bytes.withUnsafeBytes { input in
        guard let input = input.baseAddress else { return }
        store(fold(into: input, at: 0) ^ Block(remainder.littleEndian, 0, 0, 0), at: 0)
        for place in 1..<removed { store(fold(into: input + place &* blockSize, at: place), at: place) }
      }
      rest.withUnsafeMutableBytes { rest in
        guard let rest = rest.baseAddress else { return }
        for place in 0..<degree {
          let block = rest + place * blockSize
          block.storeBytes(of: fold(into: block, at: removed + place), as: Block.self)
          store(.zero, at: removed + place)
        }
      }
    }
    remainder = 0
    return rest[...]
  }
}
