import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Damaged archives", .deadline)
struct DamagedArchiveTests {
  /// A linear congruential generator with Knuth's constants, so that every run corrupts the same bytes.
  private struct SeededGenerator: RandomNumberGenerator {
    var state: UInt64

    mutating func next() -> UInt64 {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return state ^ state >> 33
    }
  }

  private static let limits = ArchiveLimits(entries: 50, fileBytes: 10_000, totalBytes: 100_000)

  private static let archives: [String: [UInt8]] = {
    let tar =
      TarBuilder.entry("x", Array("12 path=abc\n".utf8), type: "x") + TarBuilder.entry("a", [1, 2, 3])
      + TarBuilder.entry("L", Array("name".utf8), type: "L") + TarBuilder.entry("b", CompressedSample.squares)
    let zip = ZipBuilder.archive([
      ZipBuilder.File(path: "a.swift", bytes: [1, 2, 3]),
      ZipBuilder.File(
        path: "b.swift", bytes: CompressedSample.deflatedSquares, method: 8, size: CompressedSample.squares.count),
    ])
    let zip64 = ZipBuilder.zip64Archive("a.swift", [1, 2, 3])
    return [
      "zip": zip, "zip64": zip64, "streamed zip": CompressedSample.streamedZip, "tar": tar, "tar.gz": gzipped(tar),
    ]
  }()

  @Test(
    "random corruption produces an error or a result within the limits",
    arguments: archives.keys.sorted())
  func survivesCorruptArchive(kind: String) throws {
    let archive = try #require(Self.archives[kind])
    var generator = SeededGenerator(state: 2014)
    for _ in 0..<TestSize.choose(quick: 200, full: 2000) {
      var bytes = archive
      for _ in 0..<Int.random(in: 1...4, using: &generator) { Self.damage(&bytes, &generator) }
      guard let entries = try? Archive.entries(of: bytes, limits: Self.limits) else { continue }
      #expect(entries.count <= Self.limits.entries)
      for entry in entries { #expect((try? entry.contents().count) ?? 0 <= Self.limits.fileBytes) }
    }
  }

  @Test("random corruption of raw DEFLATE data never exceeds the output limit")
  func survivesCorruptDeflateData() {
    var generator = SeededGenerator(state: 1951)
    for compressed in [CompressedSample.deflatedSquares, CompressedSample.deflatedRose] {
      for _ in 0..<TestSize.choose(quick: 400, full: 4000) {
        var bytes = compressed
        Self.damage(&bytes, &generator)
        #expect((try? Inflate(bytes[...], limit: 1000).output.count) ?? 0 <= 1000)
      }
    }
  }

  /// Flips a bit, sets a byte to a boundary value, or removes, duplicates or randomizes a range.
  private static func damage(_ bytes: inout [UInt8], _ generator: inout SeededGenerator) {
    guard let offset = bytes.indices.randomElement(using: &generator) else { return }
    let range = offset..<min(bytes.count, offset + Int.random(in: 1...40, using: &generator))
    switch Int.random(in: 0..<5, using: &generator) {
    case 0: bytes[offset] ^= 1 << UInt8.random(in: 0..<8, using: &generator)
    case 1: bytes[offset] = [0, 0xFF, 0x7F, 0x80, 0x37].randomElement(using: &generator) ?? 0
    case 2: bytes.removeSubrange(range)
    case 3: bytes.insert(contentsOf: bytes[range], at: offset)
    default: for offset in range { bytes[offset] = UInt8.random(in: 0...255, using: &generator) }
    }
  }
}
