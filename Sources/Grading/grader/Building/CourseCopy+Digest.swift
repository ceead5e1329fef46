import Course
import Digest
import Foundation

/// Identifies the version of the course that produced a grade.
extension CourseCopy {
  /// The code that turns test runs into results.
  private static let graderFolders = [Layout.folder(of: "grader") + "/Grading", Layout.folder(of: "Course") + "/Suite"]

  static func digest(of files: [String: String]) -> String {
    SHA256.hexadecimal(of: Array(files.sorted { $0.key < $1.key }.map { "\($0)\0\($1)\0" }.joined().utf8))
  }

  /// A digest of everything that can affect a result. It does not change when text for people is corrected.
  ///
  /// - Parameter cache: a folder that keeps the digest for these exact files, because computing it takes seconds.
  func behaviorDigest(with checkout: Checkout, cache: Folder) throws -> String {
    let grader = Dictionary(uniqueKeysWithValues: try Self.graderFolders.flatMap(checkout.sources))
    let entry = "digests/\(digest)-\(Self.digest(of: grader))"
    if let cached = try? cache.text(of: entry), !cached.isEmpty { return cached }
    let unused = Self.sharedFolders.filter { folder in
      let statement = "import \(URL(filePath: folder).lastPathComponent)"
      return !files.values.contains { $0.containsBytes(statement) }
    }
    var normalized: [String: String] = [:]
    for (path, text) in files.merging(grader, uniquingKeysWith: { $1 })
    where !unused.contains(where: { path.hasPrefix($0 + "/") }) {
      normalized[path] = SourceNormalizer.normalize(text, at: path)
    }
    let digest = Self.digest(of: normalized)
    try cache.write(digest, to: entry)
    return digest
  }
}
