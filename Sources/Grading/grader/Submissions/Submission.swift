import Console
import Course
import Digest
import Foundation

/// The files to grade from a submitted folder or archive. The remarks list everything else that it contains.
struct Submission: Equatable {
  /// The name of the folder, or of the archive without its extension.
  let name: String
  /// The contents of the files to grade, keyed by their paths in the course (`Labs/1-LeaderElection/Election.swift`).
  /// They are UTF-8 Swift files within the size limits; the code itself is untrusted.
  let files: [String: [UInt8]]
  /// One-line remarks: where the files were found if that had to be inferred, and which files were skipped and why.
  let remarks: [String]
  var origin: SubmissionOrigin?
  /// The text of each lab's `answers.md`, by lab number.
  var answers: [Int: String] = [:]

  /// The version that it comes from, if that is newer than this program.
  var newerVersion: CourseVersion? { origin.flatMap { $0.version > .current ? $0.version : nil } }
}

extension Submission {
  /// Reads an archive, a folder, or individually uploaded files. A damaged, malicious or empty submission has no files,
  /// and its remarks explain why. The same holds if it may be the work of several students. Throws only if the path
  /// does not exist.
  init(at url: URL, and others: [URL] = [], of course: Checkout, limits: ArchiveLimits = ArchiveLimits()) throws {
    guard FileStatus(of: url) != nil else {
      throw CommandError.environment("the submission \(url.path) does not exist")
    }
    name = Self.name(of: url)
    do throws(Unreadable) {
      let archive = try Archive(at: url, and: others, limits: limits)
      if url.uploadName == nil, let warning = LabCopies(among: archive.entries).authorshipWarning {
        throw Unreadable("it \(warning)")
      }
      let filter = try SubmissionFilter(archive, of: course, limits: limits)
      files = filter.files
      answers = filter.answers
      remarks = filter.remarks
      origin = filter.origin
    } catch {
      files = [:]
      remarks = ["\(url.lastPathComponent.printable) cannot be read: \(error.reason)"]
    }
  }

  /// The name of the folder, or of the archive without its extension.
  static func name(of url: URL) -> String {
    let name = url.lastPathComponent
    let suffix = archiveExtension(of: url) ?? ""
    return name.count > suffix.count ? String(name.dropLast(suffix.count)) : name
  }

  /// The archive extension of a file name, or nil if it has none. Canvas renames a second `a.tar.gz` to `a.tar-1.gz`.
  static func archiveExtension(of url: URL) -> String? {
    let name = url.lastPathComponent.lowercased()
    return archiveExtensions.first(where: name.hasSuffix)
      ?? name.firstMatch(of: /\.tar(?:-\d+| ?\(\d+\))+\.gz$/).map { String($0.0) }
  }

  /// Archive extensions, including unsupported ones. Compound extensions come first.
  private static let archiveExtensions = [".tar.gz", ".tar.bz2", ".tar.xz", ".tgz", ".tar", ".zip", ".rar", ".7z"]

  /// A hexadecimal digest of all paths and contents, which identifies the submission.
  var digest: String {
    let files = files.merging(answers.map { ("\($0)", Array($1.utf8)) }) { $1 }
    let paths = files.keys.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    let contents = paths.flatMap { path in
      let bytes = files[path] ?? []
      // The length prefixes make the encoding unambiguous.
      return Array("\(path.utf8.count) \(bytes.count) \(path)".utf8) + bytes
    }
    return SHA256.hexadecimal(of: contents + (newerVersion?.description ?? "").utf8)
  }
}
