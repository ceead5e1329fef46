import Console
import Course
import Foundation

/// A zip archive with the submissions of a whole class, as learning systems offer it.
struct ClassDownload {
  private let url: URL
  private let files: [(path: SubmittedPath, entry: Archive.Entry)]

  /// The maximum unpacked size of one download.
  private static let maxBytes = 4 << 30

  /// Nil unless the file is a zip archive in which everything is named by a learning system, or is itself an archive.
  init?(at url: URL) {
    // What a student uploads is never a download, or it could hold submissions in the names of others.
    guard FileStatus(of: url)?.kind == .file, UploadName(url.lastPathComponent) == nil else { return nil }
    var limits = ArchiveLimits()
    limits.fileBytes = limits.archiveBytes
    limits.entries = 200_000
    limits.pathBytes = 4096
    guard let bytes = try? readFile(at: url, limit: Self.maxBytes), ZipReader.recognizes(bytes),
      let entries = try? ZipReader(bytes: bytes, limits: limits).entries()
    else { return nil }
    // Links, and paths that lead out of the archive, are not unpacked.
    files = entries.filter { $0.kind == .file }.compactMap { entry in
      (try? SubmittedPath(entry.path)).map { ($0, entry) }
    }
    self.url = url
    let outermost = Set(files.map(\.path.components[0]))
    let hasWrapper = outermost.count == 1 && files.allSatisfy { $0.path.components.count > 1 }
    let inner = hasWrapper ? Set(files.map(\.path.components[1])) : []
    guard Self.areSubmissions(outermost) || Self.areSubmissions(inner) else { return nil }
  }

  /// The names without the lists of submissions that Gradescope and Brightspace add to a download.
  static func withoutMetadata(_ names: [String]) -> [String] {
    let hasIndex = names.contains("index.html") && names.contains { Attempt(named: $0).system == .brightspace }
    return names.filter { $0 != SubmissionList.gradescopeMetadata && !(hasIndex && $0 == "index.html") }
  }

  private static func areSubmissions(_ names: Set<String>) -> Bool {
    let names = withoutMetadata(Array(names))
    let uploads = names.count { UploadName($0) != nil }
    let archives = names.count { Submission.archiveExtension(of: URL(filePath: $0)) != nil }
    return uploads * 2 > names.count || archives > 1 && archives == names.count
  }

  /// Unpacks the download into a new folder. The students' own archives stay packed.
  func unpack(into folder: URL) throws {
    // The download's date decides which of two attempts with the same name is later.
    let date = try FileManager.default.attributesOfItem(atPath: url.path)[.modificationDate] ?? Date()
    var total = 0
    for (path, entry) in files {
      let file = folder.appending(path: path.text)
      let hasOwner = path.components.contains { UploadName($0) != nil }
      guard hasOwner || Submission.archiveExtension(of: file) == nil || FileStatus(of: file) == nil else {
        throw CommandError.usage(
          "\(url.lastPathComponent) contains two archives named \(path.text.printable), which may be from different"
            + " students; unpack them under different names, and grade the folder")
      }
      do {
        let bytes = try entry.contents()
        total += bytes.count
        guard total <= Self.maxBytes else { throw Unreadable.tooLarge(limit: Self.maxBytes) }
        try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(bytes).write(to: file)
      } catch {
        throw CommandError.usage(
          "cannot unpack \(path.text.printable) from \(url.lastPathComponent):"
            + " \((error as? Unreadable)?.reason ?? error.localizedDescription); download it again"
        )
      }
    }
    for path in try FileManager.default.subpathsOfDirectory(atPath: folder.path) {
      try FileManager.default.setAttributes([.modificationDate: date], ofItemAtPath: folder.appending(path: path).path)
    }
  }
}
