import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Zip archives", .deadline)
struct ZipTests {
  private func readEntries(
    _ files: ZipBuilder.File..., limits: ArchiveLimits = ArchiveLimits()
  ) throws -> [Archive.Entry] {
    try Archive.entries(of: ZipBuilder.archive(files), limits: limits)
  }

  @Test("compressed and stored files are read")
  func readsFiles() throws {
    let squares = ZipBuilder.File(
      path: "squares", bytes: CompressedSample.deflatedSquares, method: 8, size: CompressedSample.squares.count,
      checksum: CRC32.of(CompressedSample.squares))
    let entries = try readEntries(ZipBuilder.File(path: "a", bytes: [1, 2]), squares, ZipBuilder.File(path: "Größe/"))
    #expect(entries.map(\.path) == ["a", "squares", "Größe/"])
    #expect(entries.map(\.kind) == [.file, .file, .folder])
    #expect(try entries[0].contents() == [1, 2])
    #expect(try entries[1].contents() == CompressedSample.squares)
  }

  @Test("a streamed archive, whose sizes follow the file data, is read")
  func readsStreamed() throws {
    let entries = try Archive.entries(of: CompressedSample.streamedZip, limits: ArchiveLimits())
    #expect(entries.map(\.path) == ["Labs/1-LeaderElection/Election.swift"])
    #expect(try entries[0].contents() == Array(String(repeating: "struct Election {}\n", count: 3).utf8))
  }

  @Test("large build products are ignored, and the limits for other files can be raised")
  func ignoresBuildProducts() throws {
    let product = ZipBuilder.File(path: ".build/a.o", bytes: Array(repeating: 0, count: 70 << 20), checksum: 0)
    let source = ZipBuilder.File(path: "a", bytes: Array(repeating: 0, count: 1 << 20 + 1))
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).zip")
    try Data(ZipBuilder.archive([product, source])).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    #expect(try Archive(at: file, limits: ArchiveLimits()).entries.map(\.path) == ["a"])
    #expect(try readEntries(source, limits: ArchiveLimits(mebibytes: 128))[0].contents().count == 1 << 20 + 1)
  }

  @Test("links and devices are not treated as files")
  func recognizesEntryKinds() throws {
    let entries = try readEntries(
      ZipBuilder.File(path: "link", mode: 0o120777), ZipBuilder.File(path: "pipe", mode: 0o010644),
      ZipBuilder.File(path: "folder", mode: 0o040755))
    #expect(entries.map(\.kind) == [.link, .other, .folder])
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
      // A decompression bomb that declares a small size.
      (
        ZipBuilder.File(path: "a", bytes: storedBlocks([UInt8](repeating: 0, count: 1001)), method: 8, size: 10),
        "it is too large (the limit is 1000 bytes)"
      ),
    ])
  func refusesUnreadableFile(file: ZipBuilder.File, reason: String) throws {
    let entries = try readEntries(file, limits: ArchiveLimits(fileBytes: 1000))
    #expect(throws: Unreadable(reason)) { try entries[0].contents() }
  }

  @Test("a zip bomb with overlapping entries is rejected")
  func refusesOverlap() {
    var archive = ZipBuilder.archive([ZipBuilder.File(path: "a", bytes: [UInt8](repeating: 1, count: 400))])
    // List the same file three times in the central directory.
    let endRecordSize = 22
    let entrySize = 47
    let directoryStart = archive.count - endRecordSize - entrySize
    let entry = archive[directoryStart..<directoryStart + entrySize]
    archive.replaceSubrange(directoryStart..., with: entry + entry + entry + archive[(directoryStart + entrySize)...])
    let entryCountOffset = archive.count - 12
    archive[entryCountOffset] = 3
    #expect(throws: Unreadable.damaged("overlapping entries")) {
      try Archive.entries(of: archive, limits: ArchiveLimits())
    }
  }

  @Test("an archive that exceeds the path or entry limit is rejected before any file is read")
  func enforcesLimits() {
    let files = ["a", "b", "long/path"].map { ZipBuilder.File(path: $0) }
    #expect(throws: Unreadable("it contains more than 2 files and folders")) {
      try Archive.entries(of: ZipBuilder.archive(files), limits: ArchiveLimits(entries: 2))
    }
    #expect(throws: Unreadable("it contains a path longer than 8 bytes")) {
      try Archive.entries(of: ZipBuilder.archive(files), limits: ArchiveLimits(pathBytes: 8))
    }
  }

  @Test("data before and after an archive is ignored")
  func ignoresSurroundingData() throws {
    let archive = ZipBuilder.archive([
      ZipBuilder.File(path: "a", bytes: [1, 2]), ZipBuilder.File(path: "b", bytes: [3]),
    ])
    for bytes in [Array("#!/bin/sh\n".utf8) + archive, archive + [0, 0, 7], [9] + archive + archive.prefix(20)] {
      let entries = try Archive.entries(of: bytes, limits: ArchiveLimits())
      #expect(entries.map(\.path) == ["a", "b"])
      #expect(try entries.map { try $0.contents() } == [[1, 2], [3]])
    }
  }

  @Test("small files may use zip64 fields")
  func readsZip64Fields() throws {
    let entries = try Archive.entries(of: ZipBuilder.zip64Archive("a", [1, 2]), limits: ArchiveLimits())
    #expect(entries.map(\.path) == ["a"])
    #expect(try entries[0].contents() == [1, 2])
  }

  @Test("a missing or invalid central directory, and a split archive, are rejected with the reason")
  func refusesInvalidDirectory() {
    /// The reason why a valid archive is rejected after `change`; nil if it is accepted.
    func refusal(_ change: (inout [UInt8]) -> Void) -> String? {
      var archive = ZipBuilder.archive([ZipBuilder.File(path: "a", bytes: [1])])
      change(&archive)
      do { _ = try Archive.entries(of: archive, limits: ArchiveLimits()) } catch { return error.reason }
      return nil
    }
    #expect(refusal { _ in } == nil)
    #expect(refusal { $0.removeLast() } == "it is damaged (missing central directory)")
    // The end record has the directory's offset 6 bytes before the archive's end, and the disk number 18 bytes before.
    #expect(refusal { $0[$0.count - 6] = 99 } == "it is damaged (invalid central directory)")
    #expect(refusal { for offset in 1...4 { $0[$0.count - 2 - offset] = 0xFF } }?.contains("zip64") == true)
    #expect(refusal { $0[$0.count - 18] = 1 } == "it is one part of a split archive")
  }
}
