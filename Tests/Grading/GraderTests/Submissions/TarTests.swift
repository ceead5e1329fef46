import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Tar archives", .deadline)
struct TarTests {
  private func readEntries(_ bytes: [UInt8], limits: ArchiveLimits = ArchiveLimits()) throws -> [Archive.Entry] {
    try Archive.entries(of: bytes, limits: limits)
  }

  private let longPath = String(repeating: "long/", count: 60) + "name"

  @Test("files, folders, links and devices are recognized, with or without gzip")
  func readsEntries() throws {
    let archive =
      TarBuilder.entry("a", [1, 2, 3]) + TarBuilder.entry("b", type: "5") + TarBuilder.entry("c", type: "2")
      + TarBuilder.entry("d", type: "1") + TarBuilder.entry("e", type: "3") + TarBuilder.entry("f", prefix: "p")
    for archive in [archive, archive + TarBuilder.end, gzipped(archive + TarBuilder.end)] {
      let entries = try readEntries(archive)
      #expect(entries.map(\.path) == ["a", "b", "c", "d", "e", "p/f"])
      #expect(entries.map(\.kind) == [.file, .folder, .link, .link, .other, .file])
      #expect(try entries[0].contents() == [1, 2, 3])
    }
  }

  @Test("long names are read in POSIX and GNU formats")
  func readsLongNames() throws {
    // An entry of type "x" (pax) or "L" (GNU) holds the next entry's name.
    let record = "path=\(longPath)\n"
    let pax = Array("\(record.utf8.count + 4) \(record)".utf8)
    let archive =
      TarBuilder.entry("x", pax, type: "x") + TarBuilder.entry("short", [1]) + TarBuilder.entry("next", [2])
      + TarBuilder.entry("L", Array(longPath.utf8) + [0], type: "L") + TarBuilder.entry("short", [3])
    let entries = try readEntries(archive)
    #expect(entries.map(\.path) == [longPath, "next", longPath])
    #expect(try entries.map { try $0.contents() } == [[1], [2], [3]])
    #expect(throws: Unreadable("it contains a path longer than 300 bytes")) {
      try readEntries(archive, limits: ArchiveLimits(pathBytes: 300))
    }
  }

  @Test("sizes in pax headers are read, and a sparse file is not treated as a regular file")
  func readsPaxSizes() throws {
    let archiveWithPaxSize =
      TarBuilder.entry("x", Array("9 size=3\n".utf8), type: "x") + TarBuilder.entry("a", [1, 2, 3], size: "0")
    #expect(try readEntries(archiveWithPaxSize)[0].contents() == [1, 2, 3])
    let sparseRecord = Array("22 GNU.sparse.major=1\n".utf8)
    #expect(try readEntries(TarBuilder.entry("x", sparseRecord, type: "x") + TarBuilder.entry("a"))[0].kind == .other)
  }

  @Test("a malformed archive is rejected with the reason")
  func refusesMalformedArchive() {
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
        _ = try readEntries(archive)
        Issue.record("expected the error \"\(reason)\", but the archive was read")
      } catch {
        #expect("\(error)".contains(reason))
      }
    }
  }

  @Test("decompression stops at the size limit, and an oversized file is not read")
  func enforcesLimits() throws {
    let archive = TarBuilder.entry("a", [UInt8](repeating: 0, count: 5000)) + TarBuilder.entry("b", [1])
    #expect(throws: Unreadable("it is too large (the limit is 5000 bytes)")) {
      try readEntries(gzipped(archive), limits: ArchiveLimits(totalBytes: 5000))
    }
    #expect(throws: Unreadable("it contains more than 1 files and folders")) {
      try readEntries(archive, limits: ArchiveLimits(entries: 1))
    }
    let entries = try readEntries(archive, limits: ArchiveLimits(fileBytes: 4 << 10))
    #expect(throws: Unreadable("it is too large (the limit is 4 KiB)")) { try entries[0].contents() }
    #expect(try entries[1].contents() == [1])
  }
}
