import Console
import Course
import Foundation

/// Extracts the files to grade from an archive, and records which files were skipped.
struct SubmissionFilter {
  private(set) var files: [String: [UInt8]] = [:]
  /// The written answers, by lab number.
  private(set) var answers: [Int: String] = [:]
  let origin: SubmissionOrigin?
  var remarks: [String] { placement.remarks + missing + omissions.remarks + guesses.values.sorted() }

  private typealias Candidate = (path: SubmittedPath, entry: Archive.Entry)

  private let course: Checkout
  private let placement: LabLocator
  private let limits: ArchiveLimits
  private var omissions = Omissions()
  /// The paths of the course's lab files, keyed by their lowercase form.
  private let proper: [String: String]
  /// The paths in `files`, keyed by their lowercase form, and whether each was submitted with that capitalization.
  private var places: [String: (name: String, isExact: Bool)] = [:]
  /// The number of bytes read so far.
  private var total = 0
  /// The number of unreadable files. Each can take as long to reject as the largest file takes to read.
  private var unreadable = 0
  private static let maxUnreadable = 100
  /// The remarks for a submission with nothing to grade.
  private var missing: [String] = []
  /// The remarks on the encodings of the written answers, by lab number.
  private var guesses: [Int: String] = [:]

  init(_ archive: Archive, of course: Checkout, limits: ArchiveLimits) throws(Unreadable) {
    (self.course, self.limits) = (course, limits)
    var omissions = Omissions()
    let found = Self.ordinaryFiles(among: Self.inSight(in: archive, &omissions), &omissions)
    origin = SubmissionOrigin(among: found)
    let names = Dictionary(uniqueKeysWithValues: Lesson.all.map { ($0, course.fileNames(of: $0)) })
    placement = LabLocator(of: found.map(\.path).filter(\.isSwift), knowing: names)
    let own = names.flatMap { lesson, names in names.map { "\(lesson.labFolder)/\($0)" } }
    proper = Dictionary(own.map { ($0.lowercased(), $0) }) { first, _ in first }
    self.omissions = omissions
    if placement.folders.isEmpty {
      missing = [
        "the submission contains no lab" + (found.isEmpty ? "" : ", only \(shortList(found.map(\.path.text)))")
      ]
      if found.contains(where: { $0.path.components.prefix(2).contains { UploadName($0) != nil } }) {
        missing.append("if this is a whole class's download, grade it in a separate command")
      }
    } else {
      for candidate in found { try take(candidate) }
    }
  }

  /// The entries that have a valid path.
  private static func inSight(in archive: Archive, _ omissions: inout Omissions) -> [Candidate] {
    var candidates: [Candidate] = []
    for entry in archive.entries where entry.kind != .folder {
      do throws(Omission) {
        candidates.append((try SubmittedPath(entry.path), entry))
      } catch {
        omissions.note(entry.path, error)
      }
    }
    return candidates
  }

  /// The regular files that are neither links nor inside a linked folder.
  private static func ordinaryFiles(among candidates: [Candidate], _ omissions: inout Omissions) -> [Candidate] {
    let links = Set(candidates.filter { $0.entry.kind == .link }.map(\.path.components))
    return candidates.filter { path, entry in
      let isLinked = entry.kind == .link || path.folders.contains(where: links.contains)
      if isLinked || entry.kind != .file { omissions.note(path.text, isLinked ? .link : .special) }
      return !isLinked && entry.kind == .file
    }
  }

  private mutating func take(_ candidate: Candidate) throws(Unreadable) {
    let path = candidate.path
    let isAnswers = path.name.lowercased() == Lesson.answersFile
    guard let (lesson, place) = placement.place(of: path) else {
      if isAnswers, placement.folders.count == 1, !path.components.contains("Labs") {
        return try takeAnswers(candidate, for: placement.folders[0].lesson)
      }
      // The rubric never comes from a submission, so its copy of the settings is ignored.
      if path.name == SubmissionOrigin.manifest || path.text.hasSuffix(CourseSettings.file) { return }
      omissions.note(placement.outline(of: path), .outside)
      return
    }
    if isAnswers { return try takeAnswers(candidate, for: lesson) }
    guard path.isSwift else {
      if place != "\(lesson.labFolder)/README.md" { omissions.note(path.text, .notSwift) }
      return
    }
    guard Self.isAccepted(place) else { return omissions.note(path.text, .strange) }
    guard let bytes = try read(candidate) else { return }
    guard String(validating: bytes, as: UTF8.self) != nil else { return omissions.note(path.text, .notText) }
    put(bytes, at: place, of: path)
  }

  private mutating func takeAnswers(_ candidate: Candidate, for lesson: Lesson) throws(Unreadable) {
    guard let bytes = try read(candidate) else { return }
    guard let decoded = try? DecodedText(bytes, oddness: \.oddProseCount) else {
      return omissions.note(candidate.path.text, .notText)
    }
    let text = decoded.text
    guard WrittenQuestions(of: lesson, in: course).areAnswered(in: text) else { return }
    if decoded.isEncodingAssumed {
      guesses[lesson.number] = "\(lesson.answers) was assumed to be in \(decoded.encoding)"
    }
    if answers.updateValue(text.withLineFeeds, forKey: lesson.number) != nil {
      omissions.note(candidate.path.text, .twice)
    }
  }

  /// Reads a file, or returns nil if it is unreadable. All bytes count toward the limit, even if the file is skipped
  /// later, because reading them took time and memory.
  private mutating func read(_ candidate: Candidate) throws(Unreadable) -> [UInt8]? {
    let bytes: [UInt8]
    do throws(Unreadable) {
      bytes = try candidate.entry.contents()
    } catch {
      omissions.note(candidate.path.text, .unreadable(error.reason))
      unreadable += 1
      guard unreadable <= Self.maxUnreadable else {
        throw Unreadable("it contains more than \(Self.maxUnreadable) unreadable files (last error: \(error.reason))")
      }
      return nil
    }
    total += bytes.count
    guard total <= limits.allBytes else { throw .tooLarge(limit: limits.allBytes) }
    return bytes
  }

  /// Whether the path is valid on every file system. A folder must not have a name that could collide with a Swift file
  /// or the lab's README.
  private static func isAccepted(_ place: String) -> Bool {
    let names = place.split(separator: "/").map(String.init)
    return names.allSatisfy(\.isUsualName)
      && !names.dropLast().map { $0.lowercased() }.contains { $0.hasSuffix(".swift") || $0 == "readme.md" }
  }

  /// Adds a file. As when unpacking an archive, the last of two files with the same name wins. Names are compared
  /// without case, as some file systems do, and the course's capitalization is preferred.
  private mutating func put(_ bytes: [UInt8], at place: String, of path: SubmittedPath) {
    let key = place.lowercased()
    let name = proper[key] ?? place
    if let former = places[key] {
      if former.isExact, name != place { return omissions.note(path.text, .otherCapitals) }
      omissions.note(path.text, .twice)
      files[former.name] = nil
    }
    places[key] = (name, isExact: name == place)
    files[name] = bytes
    noteLookAlike(name, of: path)
  }

  /// Reports a name that differs from a lab file's only by a look-alike letter.
  private mutating func noteLookAlike(_ name: String, of path: SubmittedPath) {
    guard let letter = name.unicodeScalars.first(where: { $0.latinLookAlike != nil }),
      let meant = proper[name.withLatinLetters.lowercased()]
    else { return }
    omissions.note(path.text, .lookAlike(of: meant, letter: letter))
  }
}
