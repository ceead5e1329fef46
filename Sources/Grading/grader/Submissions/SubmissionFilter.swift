import Console
import Course
import Foundation

/// Extracts the files to grade from an archive, and records which files were skipped.
struct SubmissionFilter {
  private(set) var files: [String: [UInt8]] = [:]
  /// The written answers, by lab number.
  private(set) var answers: [Int: String] = [:]
  let origin: SubmissionOrigin?
  var remarks: [String] { locator.remarks + noLabRemarks + omissions.remarks }

  private typealias Candidate = (path: SubmittedPath, entry: Archive.Entry)

  private let course: Checkout
  private let locator: LabLocator
  private let limits: ArchiveLimits
  private var omissions = Omissions()
  /// The paths of the course's lab files, keyed by their lowercase form.
  private let canonicalPaths: [String: String]
  /// The paths in `files`, keyed by their lowercase form, and whether each was submitted with that capitalization.
  private var addedPaths: [String: (name: String, isExact: Bool)] = [:]
  /// The number of bytes read so far.
  private var totalBytes = 0
  /// The number of unreadable files. Each can take as long to reject as the largest file takes to read.
  private var unreadableCount = 0
  private static let maxUnreadable = 100
  /// The remarks for a submission with nothing to grade.
  private var noLabRemarks: [String] = []

  init(_ archive: Archive, of course: Checkout, limits: ArchiveLimits) throws(Unreadable) {
    self.course = course
    self.limits = limits
    var omissions = Omissions()
    let found = Self.regularFiles(among: Self.validEntries(in: archive, &omissions), &omissions)
    origin = SubmissionOrigin(among: found)
    let names = Dictionary(uniqueKeysWithValues: Lesson.all.map { ($0, course.fileNames(of: $0)) })
    locator = LabLocator(of: found.map(\.path).filter(\.isSwift), fileNames: names)
    let labPaths = names.flatMap { lesson, names in names.map { "\(lesson.labFolder)/\($0)" } }
    canonicalPaths = Dictionary(labPaths.map { ($0.lowercased(), $0) }) { first, _ in first }
    self.omissions = omissions
    if locator.folders.isEmpty {
      noLabRemarks = [
        "the submission contains no lab" + (found.isEmpty ? "" : ", only \(shortList(found.map(\.path.text)))")
      ]
      if found.contains(where: { $0.path.components.prefix(2).contains { UploadName($0) != nil } }) {
        noLabRemarks.append(
          "if this is a whole class's download, grade it in a separate command, and don't name it after a student")
      }
    } else {
      for candidate in found { try extract(candidate) }
    }
  }

  /// The entries that have a valid path.
  private static func validEntries(in archive: Archive, _ omissions: inout Omissions) -> [Candidate] {
    var candidates: [Candidate] = []
    for entry in archive.entries where entry.kind != .folder {
      do throws(Omission) {
        candidates.append((try SubmittedPath(entry.path), entry))
      } catch {
        omissions.record(entry.path, error)
      }
    }
    return candidates
  }

  /// The regular files that are neither links nor inside a linked folder.
  private static func regularFiles(among candidates: [Candidate], _ omissions: inout Omissions) -> [Candidate] {
    let links = Set(candidates.filter { $0.entry.kind == .link }.map(\.path.components))
    return candidates.filter { path, entry in
      let isLinked = entry.kind == .link || path.ancestors.contains(where: links.contains)
      if isLinked || entry.kind != .file { omissions.record(path.text, isLinked ? .link : .specialFile) }
      return !isLinked && entry.kind == .file
    }
  }

  private mutating func extract(_ candidate: Candidate) throws(Unreadable) {
    let path = candidate.path
    let isAnswers = path.name.lowercased() == Lesson.answersFile
    guard let (lesson, coursePath) = locator.location(of: path) else {
      if isAnswers, locator.folders.count == 1, !path.components.contains("Labs") {
        return try extractAnswers(candidate, for: locator.folders[0].lesson)
      }
      // The rubric never comes from a submission, so its copy of the settings is ignored.
      if path.name == SubmissionOrigin.manifest || path.text.hasSuffix(CourseSettings.file) { return }
      omissions.record(locator.distinguishingPrefix(of: path), .outsideLabs)
      return
    }
    if isAnswers { return try extractAnswers(candidate, for: lesson) }
    guard path.isSwift, !coursePath.components(separatedBy: "/").contains(where: \.isIgnoredBySwiftPM) else {
      if coursePath != "\(lesson.labFolder)/README.md" { omissions.record(path.text, .notSwift) }
      return
    }
    guard Self.isPortablePath(coursePath) else { return omissions.record(path.text, .invalidName) }
    guard let bytes = try read(candidate) else { return }
    guard String(validating: bytes, as: UTF8.self) != nil else { return omissions.record(path.text, .notText) }
    add(bytes, at: coursePath, of: path)
  }

  private mutating func extractAnswers(_ candidate: Candidate, for lesson: Lesson) throws(Unreadable) {
    guard let bytes = try read(candidate) else { return }
    // Foundation reads a byte order mark only from a file.
    let copy = FileManager.default.temporaryDirectory.appending(path: "answers-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: copy) }
    try? Data(bytes).write(to: copy)
    let unicode = try? String(reading: copy)
    let text = unicode ?? String(decoding: bytes, as: UTF8.self)
    guard WrittenQuestions(of: lesson, in: course).areAnswered(in: text) else { return }
    if unicode == nil { omissions.record(candidate.path.text, .notUnicode) }
    if answers.updateValue(text.withLineFeeds, forKey: lesson.number) != nil {
      omissions.record(candidate.path.text, .duplicate)
    }
  }

  /// Reads a file, or returns nil if it is unreadable. All bytes count toward the limit, even if the file is skipped
  /// later, because reading them took time and memory.
  private mutating func read(_ candidate: Candidate) throws(Unreadable) -> [UInt8]? {
    let bytes: [UInt8]
    do throws(Unreadable) {
      bytes = try candidate.entry.contents()
    } catch {
      omissions.record(candidate.path.text, .unreadable(error.reason))
      unreadableCount += 1
      guard unreadableCount <= Self.maxUnreadable else {
        throw Unreadable("it contains more than \(Self.maxUnreadable) unreadable files (last error: \(error.reason))")
      }
      return nil
    }
    totalBytes += bytes.count
    guard totalBytes <= limits.totalBytes else { throw .tooLarge(limit: limits.totalBytes) }
    return bytes
  }

  /// Whether the path is valid on every file system. A folder must not have a name that could collide with a Swift file
  /// or the lab's README.
  private static func isPortablePath(_ coursePath: String) -> Bool {
    let names = coursePath.split(separator: "/").map(String.init)
    return names.allSatisfy(\.isPortableName)
      && !names.dropLast().map { $0.lowercased() }.contains { $0.hasSuffix(".swift") || $0 == "readme.md" }
  }

  /// Adds a file. As when unpacking an archive, the last of two files with the same name wins. Names are compared
  /// without case, as some file systems do, and the course's capitalization is preferred.
  private mutating func add(_ bytes: [UInt8], at coursePath: String, of path: SubmittedPath) {
    let key = coursePath.lowercased()
    let name = canonicalPaths[key] ?? coursePath
    if let existing = addedPaths[key] {
      if existing.isExact, name != coursePath { return omissions.record(path.text, .wrongCase) }
      omissions.record(path.text, .duplicate)
      files[existing.name] = nil
    }
    addedPaths[key] = (name, isExact: name == coursePath)
    files[name] = bytes
  }
}
