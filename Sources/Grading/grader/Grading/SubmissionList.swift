import Console
import Course
import Foundation

/// Where submissions are, what they are called, and whose they are.
struct SubmissionList: Equatable {
  struct Place: Equatable {
    /// The name of the archive without its ending, or of the folder; no two are alike.
    var name: String
    /// The archive or the folder; or the first of the files that were uploaded together.
    let url: URL
    let others: [URL]
    var attempt: Attempt
    /// What is to be said about it: which others of the student are not graded.
    var remarks: [String] = []
  }

  /// The file in a Gradescope export that is not a submission.
  static let gradescopeMetadata = "submission_metadata.yml"

  private(set) var places: [Place] = []
  /// The class downloads that were unpacked.
  private(set) var downloads: [URL] = []

  /// The submissions that operands stand for: archives, submissions in folders, and folders of many, which stand for
  /// every file and folder in them that can be seen. What is no archive is kept: its grade says so. The folder that the
  /// grades go to may be among them, and is no submission.
  ///
  /// - Parameters:
  ///   - ignoring: the paths of the roster and the settings, which may lie among the submissions.
  ///   - scratch: a folder into which class downloads are unpacked. The caller removes it.
  init(
    _ operands: [String], output: String, ignoring: [String] = [], counting rule: AttemptRule = .latest, scratch: URL
  ) throws {
    let output = Self.place(of: URL(filePath: output))
    var found: [URL] = []
    for operand in operands {
      let url = URL(filePath: operand)
      guard FileManager.default.fileExists(atPath: url.path) else {
        throw CommandError.usage("there is no submission \(operand)")
      }
      guard Self.place(of: url) != output else {
        throw CommandError.usage("the grades go to a folder of their own, not to \(operand), where the submissions are")
      }
      found += Self.submissions(in: url, without: output, isAlone: operands.count == 1) ?? [url]
    }
    let ignored = ignoring.map { Self.place(of: URL(filePath: $0)) }
    found.removeAll { ignored.contains(Self.place(of: $0)) || $0.lastPathComponent == Self.gradescopeMetadata }
    places = Self.places(of: Self.withoutDownloads(try unpackingDownloads(found, into: scratch)))
    nameByFolders()
    if rule == .latest { keepLatest() }
    tellApart()
  }

  /// What a folder of submissions holds; nil for what is one submission itself.
  ///
  /// A folder in a folder, and nothing beside it, is an archive that was unpacked into a folder of its own, which has
  /// the student's name; but if nothing else is to be graded, the outer one is the folder of all, with a single
  /// submission in it so far.
  private static func submissions(in folder: URL, without output: String, isAlone: Bool = false) -> [URL]? {
    // What a student has put into a folder does not say whose it is. Moodle and Gradescope make such folders.
    guard UploadName(folder.lastPathComponent)?.file.isEmpty != true else { return nil }
    let names = folder.visibleNames
    let lessons = Lesson.all.map { String($0.labFolder.dropFirst("Labs/".count)) }
    let isCourse = names.contains { ["Labs", "Package.swift"].contains($0) || lessons.contains($0) }
    let isLab = names.contains { $0.hasSuffix(".swift") && UploadName($0) == nil }
    guard !isCourse, !isLab, !names.isEmpty else { return nil }
    let urls = names.map { folder.appending(path: $0) }.filter { place(of: $0) != output }
    guard urls.count == 1 else { return urls }
    guard urls[0].isFolder else { return isAlone ? urls : nil }
    return submissions(in: urls[0], without: output) ?? (isAlone ? urls : nil)
  }

  /// Where something really is, by whatever name it was called.
  private static func place(of url: URL) -> String { url.standardizedFileURL.resolvingSymlinksInPath().path }
}

// MARK: What learning systems hand over

extension SubmissionList {
  /// Replaces class downloads with their contents. Beside other submissions, an archive is a student's, whatever names
  /// it contains.
  private mutating func unpackingDownloads(_ found: [URL], into scratch: URL) throws -> [URL] {
    var archives: [ClassDownload] = []
    for url in found {
      guard let archive = ClassDownload(at: url) else { return found }
      archives.append(archive)
    }
    downloads = found
    return try archives.indices.flatMap { index in
      let folder = scratch.appending(path: "\(index)/\(Submission.name(of: found[index]))")
      try archives[index].unpack(into: folder)
      let contents = folder.visible
      let isWrapped = contents.count == 1 && contents[0].isFolder && UploadName(contents[0].lastPathComponent) == nil
      return isWrapped ? contents[0].visible : contents
    }
  }

  /// What is in the folders that learning systems have filled takes the place of these. But beside any other folder,
  /// folders have the names of students: then a name in one of them is what a student has written.
  private static func withoutDownloads(_ found: [URL]) -> [URL] {
    let folders = found.filter { $0.isFolder && UploadName($0.lastPathComponent) == nil }
    guard folders.allSatisfy(\.isDownload) else { return found }
    return found.flatMap { folders.contains($0) ? $0.visible : [$0] }
  }

  /// Files that a student has uploaded one by one are one submission. If no Swift file is among them, each archive is
  /// one, and the others are something else, such as a report.
  private static func places(of found: [URL]) -> [Place] {
    var uploads = Dictionary(grouping: Set(found), by: \.upload)
    return found.compactMap { uploads.removeValue(forKey: $0.upload) }.flatMap { upload in
      let files = upload.sorted { $0.path < $1.path }
      let archives = files.filter(\.isArchive)
      let isLoose = archives.isEmpty || files.contains { $0.pathExtension == "swift" }
      return isLoose ? [Place(of: files)] : archives.map { Place(of: [$0]) }
    }
  }
}

extension SubmissionList.Place {
  /// The submission that these files are. A folder that holds one archive, and no Swift file, is that archive under the
  /// folder's name.
  fileprivate init(of files: [URL]) {
    let first = files[0].standardizedFileURL
    url = first.onlyArchive ?? first
    others = Array(files.dropFirst())
    let last = Submission.name(of: files[files.count - 1])
    name = others.isEmpty ? last : UploadName(last)?.upload ?? last
    attempt = Attempt(named: last)
    let date = try? FileManager.default.attributesOfItem(atPath: self.url.path)[.modificationDate] as? Date
    attempt.changed = Int(date?.timeIntervalSince1970 ?? 0)
  }

  /// Whether it was submitted before another one. Where that is unknown the paths decide, and not the order of words.
  fileprivate func isBefore(_ other: Self) -> Bool {
    attempt.isBefore(other.attempt) || (!other.attempt.isBefore(attempt) && url.path < other.url.path)
  }

  /// The last names of its path.
  fileprivate func tail(_ count: Int) -> String { url.pathComponents.suffix(count).joined(separator: "/") }
}

// MARK: Several of one student

extension SubmissionList {
  /// What `lab submit` calls an archive is no student's name: the folder tells whose it is, also if each folder is
  /// graded by a command of its own. Several in one folder may be those of several students.
  private mutating func nameByFolders() {
    let usual = places.indices.filter { places[$0].name.wholeMatch(of: /submission(-\d+)*/) != nil }
    let folders = Dictionary(grouping: usual) { places[$0].url.deletingLastPathComponent().path }
    let isAlone = places.count == 1 && places[0].url.deletingLastPathComponent().visible.count(where: \.isArchive) == 1
    guard folders.count > 1 || isAlone else { return }
    for index in usual {
      let folder = places[index].url.deletingLastPathComponent()
      let isOnly = folders[folder.path]?.count == 1 || UploadName(folder.lastPathComponent) != nil
      let changed = places[index].attempt.changed
      places[index].name = folder.lastPathComponent + (isOnly ? "" : "/\(places[index].name)")
      places[index].attempt = Attempt(named: places[index].name)
      places[index].attempt.changed = changed
    }
  }

  /// Keeps the latest submission of each student.
  private mutating func keepLatest() {
    var latest: [Place] = []
    for place in places {
      guard let index = latest.firstIndex(where: { $0.attempt.hasAuthor(of: place.attempt) }) else {
        latest.append(place)
        continue
      }
      let isLater = latest[index].isBefore(place)
      var (kept, other) = isLater ? (place, latest[index]) : (latest[index], place)
      kept.remarks = other.remarks + kept.remarks + ["the latest one is graded, not \(other.tail(2).printable)"]
      latest[index] = kept
    }
    places = latest
  }

  /// Names submissions of the same name by as much of their paths as tells them apart.
  private mutating func tellApart() {
    let alike = Dictionary(grouping: places.indices) { places[$0].name }.values.filter { $0.count > 1 }
    for indices in alike {
      let length = (1...20).first { length in
        Set(indices.map { places[$0].tail(length) }).count == indices.count
      }
      for index in indices { places[index].name = places[index].tail(length ?? 20) }
    }
  }
}

extension URL {
  fileprivate var isFolder: Bool {
    var isFolder = ObjCBool(false)
    return FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) && isFolder.boolValue
  }

  fileprivate var isArchive: Bool { !isFolder && Submission.archiveEnding(of: self) != nil }

  /// Whether all that is in a folder has names that a learning system gives.
  fileprivate var isDownload: Bool {
    !visibleNames.isEmpty && visibleNames.allSatisfy { UploadName($0) != nil }
  }

  /// What is the same for files that a student has uploaded together, and for no other two things.
  fileprivate var upload: String {
    guard !isFolder, let name = UploadName(lastPathComponent) else { return path }
    return deletingLastPathComponent().appending(path: name.upload).path
  }

  /// The archive in a folder that holds one, and no Swift file.
  fileprivate var onlyArchive: URL? {
    let files = isFolder ? visible : []
    let archives = files.count == 1 ? files.filter { !$0.isFolder } : files.filter(\.isArchive)
    return archives.count == 1 && !holdsSwift ? archives[0] : nil
  }

  /// Whether this is a Swift file, or a folder with one in it, however deep.
  private var holdsSwift: Bool {
    FileStatus(of: self)?.kind == .folder ? visible.contains(where: \.holdsSwift) : pathExtension == "swift"
  }

  /// What is in a folder, but for what systems and tools keep there.
  fileprivate var visible: [URL] { visibleNames.map { appending(path: $0) } }

  fileprivate var visibleNames: [String] {
    ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? [])
      .filter { !Archive.isOutOfSight($0) && $0 != SubmissionList.gradescopeMetadata }.sorted()
  }
}
