import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Zip archives", .deadline)
struct ZipTests {
  private func entries(
    _ files: ZipBuilder.File..., limits: ArchiveLimits = ArchiveLimits()
  ) throws -> [Archive.Entry] {
    try Archive.entries(of: ZipBuilder.archive(files), limits: limits)
  }

  @Test("compressed and stored files are read")
  func reads() throws {
    let squares = ZipBuilder.File(
      path: "squares", bytes: CompressedSample.deflatedSquares, method: 8, size: CompressedSample.squares.count,
      checksum: CRC32.of(CompressedSample.squares))
    let found = try entries(ZipBuilder.File(path: "a", bytes: [1, 2]), squares, ZipBuilder.File(path: "Größe/"))
    #expect(found.map(\.path) == ["a", "squares", "Größe/"])
    #expect(found.map(\.kind) == [.file, .file, .folder])
    #expect(try found[0].contents() == [1, 2])
    #expect(try found[1].contents() == CompressedSample.squares)
  }

  @Test("a streamed archive, whose sizes follow the file data, is read")
  func readsStreamed() throws {
    let found = try Archive.entries(of: CompressedSample.streamedZip, limits: ArchiveLimits())
    #expect(found.map(\.path) == ["Labs/1-LeaderElection/Election.swift"])
    #expect(try found[0].contents() == Array(String(repeating: "struct Election {}\n", count: 3).utf8))
  }

  @Test("large build products are ignored, and the limits for other files can be raised")
  func buildProducts() throws {
    let product = ZipBuilder.File(path: ".build/a.o", bytes: Array(repeating: 0, count: 70 << 20), checksum: 0)
    let source = ZipBuilder.File(path: "a", bytes: Array(repeating: 0, count: 1 << 20 + 1))
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).zip")
    try Data(ZipBuilder.archive([product, source])).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    #expect(try Archive(at: file, limits: ArchiveLimits()).entries.map(\.path) == ["a"])
    #expect(try entries(source, limits: ArchiveLimits(mebibytes: 128))[0].contents().count == 1 << 20 + 1)
  }

  @Test("links and devices are not treated as files")
  func kinds() throws {
    let found = try entries(
      ZipBuilder.File(path: "link", mode: 0o120777), ZipBuilder.File(path: "pipe", mode: 0o010644),
      ZipBuilder.File(path: "folder", mode: 0o040755))
    #expect(found.map(\.kind) == [.link, .other, .folder])
  }

  @Test(
    "an unreadable file is rejected with the reason",
    arguments: [
      (ZipBuilder.File(path: "a", flags: 1), "it is encrypted"),
      (ZipBuilder.File(path: "a", method: 12), "it uses the unsupported compression method 12"),
      (ZipBuilder.File(path: "a", bytes: [1], checksum: 7), "it is damaged (checksum mismatch)"),
      (ZipBuilder.File(path: "a", bytes: [1], size: 2), "it is damaged (size mismatch)"),
      (ZipBuilder.File(path: "a", size: 0xFFFF_FFFF), "it is too large (the limit is 1000 bytes)"),
      (ZipBuilder.File(path: "a", size: 2000), "it is too large (the limit is 1000 bytes)"),
      // A bomb that says it is small.
      (
        ZipBuilder.File(path: "a", bytes: storedBlocks([UInt8](repeating: 0, count: 1001)), method: 8, size: 10),
        "it is too large (the limit is 1000 bytes)"
      ),
    ])
  func refuses(file: ZipBuilder.File, reason: String) throws {
    let found = try entries(file, limits: ArchiveLimits(fileBytes: 1000))
    #expect(throws: Unreadable(reason)) { try found[0].contents() }
  }

  @Test("a zip bomb with overlapping entries is rejected")
  func refusesOverlap() {
    var archive = ZipBuilder.archive([ZipBuilder.File(path: "a", bytes: [UInt8](repeating: 1, count: 400))])
    let directory = archive.count - 22 - 47
    let entry = archive[directory..<directory + 47]
    archive.replaceSubrange(directory..., with: entry + entry + entry + archive[(directory + 47)...])
    archive[archive.count - 12] = 3
    #expect(throws: Unreadable.damaged("overlapping entries")) {
      try Archive.entries(of: archive, limits: ArchiveLimits())
    }
  }

  @Test("an archive that exceeds the path or entry limit is rejected before any file is read")
  func limits() {
    let files = ["a", "b", "long/path"].map { ZipBuilder.File(path: $0) }
    #expect(throws: Unreadable("it contains more than 2 files and folders")) {
      try Archive.entries(of: ZipBuilder.archive(files), limits: ArchiveLimits(entries: 2))
    }
    #expect(throws: Unreadable("it contains a path longer than 8 bytes")) {
      try Archive.entries(of: ZipBuilder.archive(files), limits: ArchiveLimits(pathBytes: 8))
    }
  }

  @Test("data before and after an archive is ignored")
  func surroundings() throws {
    let archive = ZipBuilder.archive([
      ZipBuilder.File(path: "a", bytes: [1, 2]), ZipBuilder.File(path: "b", bytes: [3]),
    ])
    for bytes in [Array("#!/bin/sh\n".utf8) + archive, archive + [0, 0, 7], [9] + archive + archive.prefix(20)] {
      let found = try Archive.entries(of: bytes, limits: ArchiveLimits())
      #expect(found.map(\.path) == ["a", "b"])
      #expect(try found.map { try $0.contents() } == [[1, 2], [3]])
    }
  }

  @Test("small files may use zip64 fields")
  func wideNumbers() throws {
    let found = try Archive.entries(of: ZipBuilder.zip64Archive("a", [1, 2]), limits: ArchiveLimits())
    #expect(found.map(\.path) == ["a"])
    #expect(try found[0].contents() == [1, 2])
  }

  @Test("a missing or invalid central directory, and a split archive, are rejected with the reason")
  func directory() {
    func refusal(_ change: (inout [UInt8]) -> Void) -> String? {
      var archive = ZipBuilder.archive([ZipBuilder.File(path: "a", bytes: [1])])
      change(&archive)
      do { _ = try Archive.entries(of: archive, limits: ArchiveLimits()) } catch { return error.reason }
      return nil
    }
    #expect(refusal { _ in } == nil)
    #expect(refusal { $0.removeLast() } == "it is damaged (missing central directory)")
    #expect(refusal { $0[$0.count - 6] = 99 } == "it is damaged (invalid central directory)")
    #expect(refusal { for offset in 1...4 { $0[$0.count - 2 - offset] = 0xFF } }?.contains("zip64") == true)
    #expect(refusal { $0[$0.count - 18] = 1 } == "it is one part of a split archive")
  }
}

@Suite("Tar archives", .deadline)
struct TarTests {
  private func entries(_ bytes: [UInt8], limits: ArchiveLimits = ArchiveLimits()) throws -> [Archive.Entry] {
    try Archive.entries(of: bytes, limits: limits)
  }

  private let long = String(repeating: "long/", count: 60) + "name"

  @Test("files, folders, links and devices are recognized, with or without gzip")
  func reads() throws {
    let archive =
      TarBuilder.entry("a", [1, 2, 3]) + TarBuilder.entry("b", type: "5") + TarBuilder.entry("c", type: "2")
      + TarBuilder.entry("d", type: "1") + TarBuilder.entry("e", type: "3") + TarBuilder.entry("f", prefix: "p")
    for archive in [archive, archive + TarBuilder.end, gzipped(archive + TarBuilder.end)] {
      let found = try entries(archive)
      #expect(found.map(\.path) == ["a", "b", "c", "d", "e", "p/f"])
      #expect(found.map(\.kind) == [.file, .folder, .link, .link, .other, .file])
      #expect(try found[0].contents() == [1, 2, 3])
    }
  }

  @Test("long names are read in POSIX and GNU formats")
  func longNames() throws {
    let record = "path=\(long)\n"
    let pax = Array("\(record.utf8.count + 4) \(record)".utf8)
    let archive =
      TarBuilder.entry("x", pax, type: "x") + TarBuilder.entry("short", [1]) + TarBuilder.entry("next", [2])
      + TarBuilder.entry("L", Array(long.utf8) + [0], type: "L") + TarBuilder.entry("short", [3])
    let found = try entries(archive)
    #expect(found.map(\.path) == [long, "next", long])
    #expect(try found.map { try $0.contents() } == [[1], [2], [3]])
    #expect(throws: Unreadable("it contains a path longer than 300 bytes")) {
      try entries(archive, limits: ArchiveLimits(pathBytes: 300))
    }
  }

  @Test("sizes in pax headers are read, and a sparse file is not treated as a regular file")
  func sizes() throws {
    let sized =
      TarBuilder.entry("x", Array("9 size=3\n".utf8), type: "x") + TarBuilder.entry("a", [1, 2, 3], size: "0")
    #expect(try entries(sized)[0].contents() == [1, 2, 3])
    let sparse = Array("22 GNU.sparse.major=1\n".utf8)
    #expect(try entries(TarBuilder.entry("x", sparse, type: "x") + TarBuilder.entry("a"))[0].kind == .other)
  }

  @Test("a malformed archive is rejected with the reason")
  func refuses() {
    let archives: [([UInt8], String)] = [
      (TarBuilder.entry("a", size: "77777777777"), "it is damaged (unexpected end of data)"),
      (TarBuilder.entry("a", size: "9"), "it is neither a folder nor"),
      (TarBuilder.entry("a", size: "-1"), "it is neither a folder nor"),
      (TarBuilder.entry("a") + [1, 2, 3], "it is damaged (unexpected end of data)"),
      (TarBuilder.entry("a") + [UInt8](repeating: 7, count: 512), "it is damaged (invalid number)"),
      (TarBuilder.entry("x", Array("99999 path=a\n".utf8), type: "x"), "it is damaged (invalid pax header)"),
      (TarBuilder.entry("x", Array("10 size=-3\n".utf8), type: "x"), "it is damaged (invalid pax header)"),
      (gzipped(Array("no tar".utf8)), "it is gzipped, but does not contain a tar archive"),
      ([], "it is neither a folder nor"),
      (Array("struct Election {}".utf8), "it is neither a folder nor"),
    ]
    for (archive, reason) in archives {
      do {
        _ = try entries(archive)
        Issue.record("read, instead of: \(reason)")
      } catch {
        #expect("\(error)".contains(reason))
      }
    }
  }

  @Test("decompression stops at the size limit, and an oversized file is not read")
  func limits() throws {
    let archive = TarBuilder.entry("a", [UInt8](repeating: 0, count: 5000)) + TarBuilder.entry("b", [1])
    #expect(throws: Unreadable("it is too large (the limit is 5000 bytes)")) {
      try entries(gzipped(archive), limits: ArchiveLimits(totalBytes: 5000))
    }
    #expect(throws: Unreadable("it contains more than 1 files and folders")) {
      try entries(archive, limits: ArchiveLimits(entries: 1))
    }
    let found = try entries(archive, limits: ArchiveLimits(fileBytes: 4 << 10))
    #expect(throws: Unreadable("it is too large (the limit is 4 KiB)")) { try found[0].contents() }
    #expect(try found[1].contents() == [1])
  }
}

@Suite("Damaged archives", .deadline)
struct DamageTests {
  /// Numbers that look random and are the same in every run (Knuth's constants).
  private struct Chance: RandomNumberGenerator {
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
    let wide = ZipBuilder.zip64Archive("a.swift", [1, 2, 3])
    return [
      "zip": zip, "zip64": wide, "streamed zip": CompressedSample.streamedZip, "tar": tar, "tar.gz": gzipped(tar),
    ]
  }()

  @Test(
    "random corruption produces an error or a result within the limits",
    arguments: archives.keys.sorted())
  func anyDamage(kind: String) throws {
    let archive = try #require(Self.archives[kind])
    var chance = Chance(state: 2014)
    for _ in 0..<TestSize.choose(quick: 200, full: 2000) {
      var bytes = archive
      for _ in 0..<Int.random(in: 1...4, using: &chance) { Self.damage(&bytes, &chance) }
      guard let entries = try? Archive.entries(of: bytes, limits: Self.limits) else { continue }
      #expect(entries.count <= Self.limits.entries)
      for entry in entries { #expect((try? entry.contents().count) ?? 0 <= Self.limits.fileBytes) }
    }
  }

  @Test("random corruption of raw DEFLATE data never exceeds the output limit")
  func damagedInflate() {
    var chance = Chance(state: 1951)
    for packed in [CompressedSample.deflatedSquares, CompressedSample.deflatedRose] {
      for _ in 0..<TestSize.choose(quick: 400, full: 4000) {
        var bytes = packed
        Self.damage(&bytes, &chance)
        #expect((try? Inflate(bytes[...], limit: 1000).output.count) ?? 0 <= 1000)
      }
    }
  }

  private static func damage(_ bytes: inout [UInt8], _ chance: inout Chance) {
    guard let offset = bytes.indices.randomElement(using: &chance) else { return }
    let piece = offset..<min(bytes.count, offset + Int.random(in: 1...40, using: &chance))
    switch Int.random(in: 0..<5, using: &chance) {
    case 0: bytes[offset] ^= 1 << UInt8.random(in: 0..<8, using: &chance)
    case 1: bytes[offset] = [0, 0xFF, 0x7F, 0x80, 0x37].randomElement(using: &chance) ?? 0
    case 2: bytes.removeSubrange(piece)
    case 3: bytes.insert(contentsOf: bytes[piece], at: offset)
    default: for offset in piece { bytes[offset] = UInt8.random(in: 0...255, using: &chance) }
    }
  }
}
