import Course
import Digest

/// A submission's name in a form that is safe as a folder name and in a URL.
///
/// A name of lowercase letters, digits, hyphens, underscores and periods is unchanged. Any other is sanitized and gets
/// a digest as a suffix, so that no two submissions share a folder, even on a case-insensitive file system.
struct FolderName {
  let text: String

  private static let maxLength = 60

  init(of submission: String) {
    // Regular expressions would be too slow: the name is needed several times for each student.
    let bytes = Array(submission.utf8)
    let isPlain =
      bytes.first?.isLowercaseOrDigit == true && bytes.last?.isLowercaseOrDigit == true
      && bytes.allSatisfy { $0.isLowercaseOrDigit || "._-".utf8.contains($0) }
    let hasDigest = submission.dropLast(16).last == "-" && submission.suffix(16).allSatisfy(\.isHexDigit)
    guard !isPlain || hasDigest || submission.count > Self.maxLength else {
      text = submission
      return
    }
    let sanitized = submission.replacing(/[^A-Za-z0-9]+/, with: "_").prefix(Self.maxLength)
    text = "\(sanitized)-\(SHA256.hexadecimal(of: Array(submission.utf8)).prefix(16))"
  }
}

extension UInt8 {
  fileprivate var isLowercaseOrDigit: Bool { self >= 0x61 && self <= 0x7A || self >= 0x30 && self <= 0x39 }
}
