import Console
import Course
import Digest
import Foundation

/// A submission, a folder or an archive: the files in it that are graded. The remarks name everything else that is in
/// it.
struct Submission: Equatable {
  /// The name of the folder, or of the archive without its ending.
  let name: String
  /// The bytes of the files that are graded, by their paths in the course (`Labs/1-LeaderElection/Election.swift`).
  /// They are Swift files of labs, in UTF-8, within the limits. Nothing is known about what the code does.
  let files: [String: [UInt8]]
  /// What is to be said about it, a line each: where the files were found if that had to be guessed, and what was left
  /// out and why.
  let remarks: [String]
  /// The version in its `submission.json`, if that is newer than this program.
  var newerVersion: CourseVersion?
}

extension Submission {
  /// Reads a submission: an archive or a folder, or files that were uploaded one by one. One that is broken, hostile or
  /// empty is a submission without files, whose remarks say why. Only if there is nothing at all it is a problem.
  init(at url: URL, and others: [URL] = [], of course: Checkout, limits: ArchiveLimits = ArchiveLimits()) throws {
    guard FileStatus(of: url) != nil else { throw CommandError.environment("there is no submission at \(url.path)") }
    name = Self.name(of: url)
    do throws(Unreadable) {
      let filter = try SubmissionFilter(Archive(at: url, and: others, limits: limits), of: course, limits: limits)
      files = filter.files
      remarks = filter.remarks
      newerVersion = filter.recordedVersion.flatMap { $0 > .current ? $0 : nil }
    } catch {
      files = [:]
      remarks = ["\(url.lastPathComponent.printable) cannot be read: \(error.reason)"]
    }
  }

  /// What a submission is called: the name of the folder, or of the archive without its ending.
  static func name(of url: URL) -> String {
    let name = url.lastPathComponent
    let ending = archiveEnding(of: url) ?? ""
    return name.count > ending.count ? String(name.dropLast(ending.count)) : name
  }

  /// How the name of an archive ends; nil for the name of anything else.
  static func archiveEnding(of url: URL) -> String? {
    endings.first { url.lastPathComponent.lowercased().hasSuffix($0) }
  }

  /// How the names of archives end, also of those that cannot be read; the longer before what they end in.
  private static let endings = [".tar.gz", ".tar.bz2", ".tar.xz", ".tgz", ".tar", ".zip", ".rar", ".7z"]

  /// A digest of the paths and the bytes of all files, in hexadecimal: equal digests stand for equal submissions.
  var digest: String {
    let paths = files.keys.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    let contents = paths.flatMap { path in
      let bytes = files[path] ?? []
      // With both lengths ahead, no two lists of files are the same row of bytes.
      return Array("\(path.utf8.count) \(bytes.count) \(path)".utf8) + bytes
    }
    return SHA256.hexadecimal(of: contents + (newerVersion?.description ?? "").utf8)
  }
}
