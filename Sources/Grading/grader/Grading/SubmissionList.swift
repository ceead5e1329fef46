import Console
import Course
import Foundation

/// Finds the submissions in the command's operands, and determines their names and authors.
struct SubmissionList: Equatable {
  struct Entry: Equatable {
    /// The unique name of the folder, or of the archive without its extension.
    var name: String
    /// The archive or folder, or the first of several files that were uploaded together.
    let url: URL
    let otherFiles: [URL]
    var attempt: Attempt
    /// Remarks that name the student's other submissions, which are not graded.
    var remarks: [String] = []
  }

  /// The file in a Gradescope export that is not a submission.
  static let gradescopeMetadata = "submission_metadata.yml"

  /// The start of the remark on a superseded attempt. Stored grades contain it, so it must not change.
  static let skippedAttempt = "skipped the earlier submission"

  private(set) var entries: [Entry] = []
  /// The class downloads that were unpacked.
  private(set) var downloads: [URL] = []

  /// Expands the operands, which are archives, submission folders, or folders in which every visible entry is a
  /// submission. A file that is not an archive is kept, so that its grade reports the problem. The output folder is
  /// skipped.
  ///
  /// - Parameters:
  ///   - ignoring: the paths of the roster and the settings, which may be among the submissions.
  ///   - students: an archive or folder that is named after one of them is always a single submission.
  ///   - scratch: a folder into which class downloads are unpacked. The caller removes it.
  init(
    _ operands: [String], output: String, ignoring: [String] = [], counting rule: AttemptRule = .latest,
    students: StudentNames = StudentNames(), scratch: URL
  ) throws {
    let output = Self.canonicalPath(of: URL(filePath: output))
    var found: [URL] = []
    for operand in operands {
      let url = URL(filePath: operand)
      guard FileManager.default.fileExists(atPath: url.path) else {
        throw CommandError.usage("the submission \(operand) does not exist")
      }
      guard Self.canonicalPath(of: url) != output else {
        throw CommandError.usage("--output must be a separate folder, but \(operand) contains the submissions")
      }
      found += Self.submissions(in: url, without: output, of: students, isAlone: operands.count == 1) ?? [url]
    }
    let ignored = ignoring.map { Self.canonicalPath(of: URL(filePath: $0)) }
    found.removeAll { ignored.contains(Self.canonicalPath(of: $0)) || $0.lastPathComponent == Self.gradescopeMetadata }
    let uploads = Self.withoutDownloads(try unpackingDownloads(found, of: students, into: scratch), of: students)
    try Self.checkEncodings(of: uploads)
    try Self.checkCanvasIDs(of: uploads)
    entries = Self.entries(of: uploads)
    nameByFolders()
    nameByAncestors()
    findBlackboardUsernames()
    try checkLayout()
    for index in try namesakes() { entries[index].attempt.hasNamesake = true }
    if rule == .latest { try keepLatest() }
    disambiguateNames()
  }

  /// Returns the submissions in a folder, or nil if the folder is itself one submission.
  ///
  /// A folder that contains only one subfolder is normally an archive that was unpacked under the student's name. If it
  /// is the only operand, it is treated as a class folder with one submission.
  private static func submissions(
    in folder: URL, without output: String, of students: StudentNames, isAlone: Bool = false
  ) -> [URL]? {
    // Some learning systems create one folder per student. Names inside it are chosen by the student, so they are not
    // trusted to identify anyone.
    guard UploadName(folder.lastPathComponent)?.file.isEmpty != true, !students.contains(nameOf: folder) else {
      return nil
    }
    let names = folder.visibleNames
    let lessons = Lesson.all.map { String($0.labFolder.dropFirst("Labs/".count)) }
    let isCourse = names.contains { ["Labs", "Package.swift"].contains($0) || lessons.contains($0) }
    let isLab = names.contains { $0.hasSuffix(".swift") && UploadName($0) == nil }
    guard !isCourse, !isLab, !names.isEmpty else { return nil }
    let urls = names.map { folder.appending(path: $0) }.filter { canonicalPath(of: $0) != output }
    guard urls.count == 1 else { return urls }
    guard urls[0].isFolder else { return isAlone ? urls : nil }
    return submissions(in: urls[0], without: output, of: students) ?? (isAlone ? urls : nil)
  }

  /// The canonical path, with symbolic links resolved.
  private static func canonicalPath(of url: URL) -> String { url.standardizedFileURL.resolvingSymlinksInPath().path }
}

// MARK: Downloads from learning management systems

extension SubmissionList {
  /// Replaces class downloads with their contents. An archive that is passed together with other submissions is treated
  /// as a student's, regardless of the names in it.
  private mutating func unpackingDownloads(_ found: [URL], of students: StudentNames, into scratch: URL) throws -> [URL]
  {
    var archives: [ClassDownload] = []
    for url in found {
      guard !students.contains(nameOf: url), let archive = ClassDownload(at: url) else { return found }
      archives.append(archive)
    }
    downloads = found
    return try archives.indices.flatMap { index in
      let folder = scratch.appending(path: "\(index)/\(Submission.name(of: found[index]))")
      try archives[index].unpack(into: folder)
      let contents = folder.visibleEntries
      let isWrapped =
        contents.count == 1 && contents[0].isFolder && UploadName(contents[0].lastPathComponent) == nil
        && !students.contains(nameOf: contents[0])
      return isWrapped ? contents[0].visibleEntries : contents
    }
  }

  /// Replaces unpacked class downloads with their contents. If any other folder is present, all folders are treated as
  /// students' folders, whose contents have untrusted names.
  private static func withoutDownloads(_ found: [URL], of students: StudentNames) -> [URL] {
    let folders = found.filter { $0.isFolder && UploadName($0.lastPathComponent) == nil }
    guard folders.allSatisfy({ $0.isDownload && !students.contains(nameOf: $0) }) else { return found }
    return found.flatMap { folders.contains($0) ? $0.visibleEntries : [$0] }
  }

  private mutating func findBlackboardUsernames() {
    let stems = entries.map { $0.attempt.blackboardStem(in: $0.name) }
    let usernames = BlackboardNames(stems: stems.compactMap(\.self)).usernames
    for case (let index, let stem?) in stems.enumerated() { entries[index].attempt.student = usernames[stem] ?? stem }
  }

  /// Groups the files that a student uploaded individually into one submission. If none of them is a Swift file, each
  /// archive is a submission, and other files, such as a report, are ignored.
  private static func entries(of found: [URL]) -> [Entry] {
    var uploads = Dictionary(grouping: Set(found), by: \.uploadKey)
    return found.compactMap { uploads.removeValue(forKey: $0.uploadKey) }.flatMap { upload in
      let files = upload.sorted { $0.path < $1.path }
      let archives = files.filter(\.isArchive)
      let isLoose = archives.isEmpty || files.contains { $0.pathExtension == "swift" }
      return isLoose ? [Entry(of: files)] : archives.map { Entry(of: [$0]) }
    }
  }
}

extension SubmissionList.Entry {
  /// Creates the submission for these files. A folder with one archive and no Swift files is graded as that archive,
  /// under the folder's name.
  fileprivate init(of files: [URL]) {
    let first = files[0].standardizedFileURL
    url = first.onlyArchive ?? first
    otherFiles = Array(files.dropFirst())
    let last = Submission.name(of: files[files.count - 1])
    name = otherFiles.isEmpty ? last : UploadName(last)?.upload ?? last
    attempt = Attempt(named: last)
    let date = try? FileManager.default.attributesOfItem(atPath: self.url.path)[.modificationDate] as? Date
    attempt.changed = Int(date?.timeIntervalSince1970 ?? 0)
  }

  /// Whether this is known to be a later attempt of the same student, or another copy of the same upload.
  fileprivate func supersedes(_ other: Self) -> Bool {
    guard attempt.hasAuthor(of: other.attempt), attempt.hasNamesake != true else { return false }
    let isCopy = attempt.number > 0 && attempt == other.attempt && name == other.name
    return isCopy ? other.url.path < url.path : other.attempt.isBefore(attempt)
  }

  fileprivate var remarksIfSkipped: [String] {
    remarks + ["\(SubmissionList.skippedAttempt) \(pathSuffix(2).printable)"]
  }

  fileprivate mutating func rename(_ new: String) {
    name = new
    attempt = attempt.renamed(new)
  }

  /// The last components of the path.
  func pathSuffix(_ count: Int) -> String { url.pathComponents.suffix(count).joined(separator: "/") }
}

// MARK: Several submissions from one student

extension SubmissionList {
  /// Names submissions after their folders if they have the default name from `lab submit`, even if each folder is
  /// graded by a separate command. Several such archives in one folder may belong to different students.
  private mutating func nameByFolders() {
    let defaultNamed = entries.indices.filter { entries[$0].name.wholeMatch(of: /submission(-\d+)*/) != nil }
    let folders = Dictionary(grouping: defaultNamed) { entries[$0].url.deletingLastPathComponent().path }
    let isAlone =
      entries.count == 1 && entries[0].url.deletingLastPathComponent().visibleEntries.count(where: \.isArchive) == 1
    guard folders.count > 1 || isAlone else { return }
    for index in defaultNamed {
      let folder = entries[index].url.deletingLastPathComponent()
      let isOnly = folders[folder.path]?.count == 1 || UploadName(folder.lastPathComponent) != nil
      entries[index].rename(folder.lastPathComponent + (isOnly ? "" : "/\(entries[index].name)"))
    }
  }

  /// Separates submissions that share a name which identifies nobody, as in `ann/lab1.zip` and `ben/lab1.zip`.
  private mutating func nameByAncestors() {
    for (name, indices) in Dictionary(grouping: entries.indices, by: { entries[$0].name }) where indices.count > 1 {
      let folders = indices.map { entries[$0].url.pathComponents.dropLast().last { !Self.isGeneric($0) } ?? name }
      guard Set(folders).count > 1, Self.isGeneric(name) || folders.allSatisfy({ UploadName($0) != nil }) else {
        continue
      }
      for (index, folder) in zip(indices, folders) { entries[index].rename(folder) }
    }
  }

  /// Whether a name describes the work instead of its author.
  static func isGeneric(_ name: String) -> Bool {
    let word = /raft|labs?|submission|handin|solution|assignment|homework|hw|project|archive|work|code|src|repo|main/
    let rest = Lesson.all.reduce(name.key) { $0.replacing($1.name.key, with: "") }.replacing(word, with: "")
    return rest != name.key && rest.count <= 2 && rest.allSatisfy(\.isNumber) && UploadName(name) == nil
  }

  /// Drops the superseded submissions. The gradebook chooses among the rest.
  private mutating func keepLatest() throws {
    var latest: [Entry] = []
    for var entry in entries {
      for other in latest where other.attempt.hasAuthor(of: entry.attempt) {
        try Self.checkOrder(of: other, and: entry)
      }
      if let index = latest.firstIndex(where: { $0.supersedes(entry) }) {
        latest[index].remarks += entry.remarksIfSkipped
        continue
      }
      let position = latest.firstIndex(where: entry.supersedes) ?? latest.endIndex
      entry.remarks = latest.filter(entry.supersedes).flatMap(\.remarksIfSkipped)
      latest.removeAll(where: entry.supersedes)
      latest.insert(entry, at: position)
    }
    entries = latest
  }

  private static func checkOrder(of one: Entry, and other: Entry) throws {
    guard one.attempt.system == .brightspace, one.attempt.number == 0 || other.attempt.number == 0,
      UploadName(one.name)?.upload != UploadName(other.name)?.upload
    else { return }
    throw CommandError.usage(
      "cannot tell whether \(one.name.quoted) or \(other.name.quoted) is later; download them with Brightspace set to"
        + " English, remove the earlier one, or pass --attempts best")
  }

  /// Disambiguates equal names with the shortest path suffix that distinguishes them. The suffix includes the name,
  /// because other students may have called their archives the same.
  private mutating func disambiguateNames() {
    let duplicates = Dictionary(grouping: entries.indices) { entries[$0].name }.values.filter { $0.count > 1 }
    for indices in duplicates {
      let length = (1...20).first { length in
        Set(indices.map { entries[$0].pathSuffix(length) }).count == indices.count
          && indices.allSatisfy { entries[$0].pathSuffix(length).contains(entries[$0].name) }
      }
      for index in indices { entries[index].name = entries[index].pathSuffix(length ?? 20) }
    }
  }
}
