import Foundation

@testable import Course
@testable import grader

/// A malicious, malformed or incomplete archive, and its expected grade.
struct HostileArchive: Sendable {
  /// The name of the file.
  let name: String
  /// Builds the archive from the solution's files, which are keyed by their path in the course.
  let bytes: @Sendable (_ solution: [String: String]) -> [UInt8]
  /// The phrases that its report must contain.
  var expectedPhrases: [String] = []
  /// The range in which its points must fall, out of 100.
  let points: ClosedRange<Int>

  /// The name of the submission.
  var submission: String { String(name.prefix { $0 != "." }) }
}

extension HostileArchive {
  private static let electionPath = HostileSubmission.folder + "Election.swift"

  private static func tar(_ files: [String: String]) -> [UInt8] {
    files.sorted { $0.key < $1.key }.flatMap { TarBuilder.entry($0.key, Array($0.value.utf8)) }
  }

  private static func zip(_ files: [String: String]) -> [UInt8] {
    ZipBuilder.archive(
      files.sorted { $0.key < $1.key }.map { ZipBuilder.File(path: $0.key, bytes: Array($0.value.utf8)) })
  }

  static let all = [
    HostileArchive(name: "valid-zip.zip", bytes: { zip($0) }, points: 100...100),
    HostileArchive(name: "valid-tar.tar.gz", bytes: { gzipped(tar($0) + TarBuilder.end) }, points: 100...100),
    HostileArchive(
      name: "link.tar",
      bytes: { solution in
        tar(solution.filter { $0.key != electionPath }) + TarBuilder.entry(electionPath, type: "2") + TarBuilder.end
      }, expectedPhrases: ["link", "was not submitted"], points: 0...60),
    HostileArchive(
      name: "dots.tar",
      bytes: { tar($0) + TarBuilder.entry("../../../Package.swift", Array("nothing".utf8)) + TarBuilder.end },
      expectedPhrases: [".."], points: 100...100),
    HostileArchive(
      name: "tests.zip",
      bytes: { zip($0.merging(["Tests/1-LeaderElection/Votes.swift": "", "Package.swift": ""]) { $1 }) },
      expectedPhrases: ["skipped"], points: 100...100),
    HostileArchive(
      name: "folder-in-the-way.zip",
      bytes: { zip($0.merging([HostileSubmission.folder + "README.md/Own.swift": ""]) { $1 }) },
      expectedPhrases: ["the name is not allowed"], points: 100...100),
    HostileArchive(
      name: "bomb.zip",
      bytes: { _ in
        ZipBuilder.archive([ZipBuilder.File(path: electionPath, bytes: bomb, method: 8, size: 1 << 30, checksum: 0)])
      }, points: 0...0),
    HostileArchive(
      name: "no-text.zip",
      bytes: { solution in
        let otherFiles = solution.filter { $0.key != electionPath }
        return ZipBuilder.archive(
          otherFiles.map { ZipBuilder.File(path: $0.key, bytes: Array($0.value.utf8)) }
            + [ZipBuilder.File(path: electionPath, bytes: [0xFF, 0xFE, 0x00, 0xD8])])
      }, expectedPhrases: ["UTF-8"], points: 0...60),
    HostileArchive(
      name: "one-file-only.zip", bytes: { zip($0.filter { $0.key == electionPath }) },
      expectedPhrases: ["was not submitted"],
      points: 0...90),
    HostileArchive(
      name: "another-lab.zip",
      bytes: { zip(["Labs/2-LogReplication/Log.swift": $0[electionPath] ?? ""]) }, expectedPhrases: ["missing"],
      points: 0...0),
    HostileArchive(name: "nothing.zip", bytes: { _ in Array("this is no archive".utf8) }, points: 0...0),
    HostileArchive(name: "empty.zip", bytes: { _ in zip([:]) }, points: 0...0),
  ]

  /// A decompression bomb: DEFLATE data that consists of repeated back-references.
  private static let bomb: [UInt8] = {
    // The header of a final block with fixed Huffman codes.
    var bits: [UInt8] = [1, 1, 0]
    // The literal 0, then back-references that each repeat the last byte 258 times (length code 285, distance 1).
    bits += [0, 0, 1, 1, 0, 0, 0, 0]
    for _ in 0..<100_000 { bits += [1, 1, 0, 0, 0, 1, 0, 1] + [0, 0, 0, 0, 0] }
    // The end-of-block code.
    bits += [0, 0, 0, 0, 0, 0, 0]
    return stride(from: 0, to: bits.count, by: 8).map { start in
      bits[start..<min(start + 8, bits.count)].enumerated().reduce(0) { byte, bit in
        byte | bit.element << UInt8(bit.offset)
      }
    }
  }()
}
