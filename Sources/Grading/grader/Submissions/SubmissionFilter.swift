import Console
import Course
import Foundation

/// Takes out of an archive what is graded, and says what is left out.
struct SubmissionFilter {
  private(set) var files: [String: [UInt8]] = [:]
  /// The version that the submission's manifest states, or the record of the handout that it is a copy of.
  let recordedVersion: CourseVersion?
  var remarks: [String] { placement.remarks + missing + omissions.remarks }

  private typealias Candidate = (path: SubmittedPath, entry: Archive.Entry)

  /// The list of contents that `lab submit` puts into its archives.
  private static let manifest = "submission.json"

  private let placement: Placement
  private let limits: ArchiveLimits
  private var omissions = Omissions()
  /// The paths of the course's own files, by how they are spelled without capitals.
  private let proper: [String: String]
  /// The paths of `files`, by how they are spelled without capitals, and whether each was submitted as it is spelled.
  private var places: [String: (name: String, isExact: Bool)] = [:]
  /// How many bytes have been read.
  private var total = 0
  /// How many files could not be read. To find that out may take as long as to read the largest file.
  private var unreadable = 0
  private static let maxUnreadable = 100
  /// What to say if there is nothing to grade.
  private var missing: [String] = []

  init(_ archive: Archive, of course: Checkout, limits: ArchiveLimits) throws(Unreadable) {
    self.limits = limits
    var omissions = Omissions()
    let found = Self.ordinaryFiles(among: Self.inSight(in: archive, &omissions), &omissions)
    // A whole repository may contain other manifests, as test data.
    let manifest = found.filter { [Self.manifest, HandoutRecord.file].contains($0.path.name) }
      .filter { !$0.path.components.contains("Tests") }
      .min { $0.path.components.count < $1.path.components.count }
    recordedVersion = (try? manifest?.entry.contents()).flatMap { CourseVersion(recordedIn: Data($0)) }
    let names = Dictionary(uniqueKeysWithValues: Lesson.all.map { ($0, course.fileNames(of: $0)) })
    placement = Placement(of: found.map(\.path).filter(\.isSwift), knowing: names)
    let own = names.flatMap { lesson, names in names.map { "\(lesson.labFolder)/\($0)" } }
    proper = Dictionary(own.map { ($0.lowercased(), $0) }) { first, _ in first }
    self.omissions = omissions
    if placement.folders.isEmpty {
      missing = ["no lab is in it" + (found.isEmpty ? "" : ", only \(shortList(found.map(\.path.text)))")]
      if found.contains(where: { $0.path.components.prefix(2).contains { UploadName($0) != nil } }) {
        missing.append("if this is the download of a whole class, grade it in a command of its own")
      }
    } else {
      for candidate in found { try take(candidate) }
    }
  }

  /// What has a path that makes sense.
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

  /// The files among these that are there themselves, and not by way of a link.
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
    guard let (lesson, place) = placement.place(of: path) else {
      if path.name != Self.manifest { omissions.note(placement.outline(of: path), .outside) }
      return
    }
    guard path.isSwift else {
      if place != "\(lesson.labFolder)/README.md" { omissions.note(path.text, .notSwift) }
      return
    }
    guard Self.isAccepted(place) else { return omissions.note(path.text, .strange) }
    guard let bytes = try read(candidate) else { return }
    guard String(validating: bytes, as: UTF8.self) != nil else { return omissions.note(path.text, .notText) }
    put(bytes, at: place, of: path)
  }

  /// The bytes of a file; nil if it cannot be read. What is left out afterwards has taken time and memory, too, so all
  /// that is read counts.
  private mutating func read(_ candidate: Candidate) throws(Unreadable) -> [UInt8]? {
    let bytes: [UInt8]
    do throws(Unreadable) {
      bytes = try candidate.entry.contents()
    } catch {
      omissions.note(candidate.path.text, .unreadable(error.reason))
      unreadable += 1
      guard unreadable <= Self.maxUnreadable else {
        throw Unreadable("more than \(Self.maxUnreadable) files in it cannot be read: \(error.reason)")
      }
      return nil
    }
    total += bytes.count
    guard total <= limits.allBytes else { throw .tooLarge(limit: limits.allBytes) }
    return bytes
  }

  /// Whether there can be a file at this place on any disk. A folder could be in the way of a file of that name: of a
  /// Swift file, or of the lab's own text.
  private static func isAccepted(_ place: String) -> Bool {
    let names = place.split(separator: "/").map(String.init)
    return names.allSatisfy(\.isUsualName)
      && !names.dropLast().map { $0.lowercased() }.contains { $0.hasSuffix(".swift") || $0 == "readme.md" }
  }

  /// Of two files with one name, the last remains, as it does when an archive is unpacked. Names that differ only in
  /// capitals are one, because there are disks on which they are; of these the one that the course has is preferred.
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

  /// Names the letter by which a name only looks like that of a file of the course.
  private mutating func noteLookAlike(_ name: String, of path: SubmittedPath) {
    guard let letter = name.unicodeScalars.first(where: { $0.latinLookAlike != nil }),
      let meant = proper[name.withLatinLetters.lowercased()]
    else { return }
    omissions.note(path.text, .lookAlike(of: meant, letter: letter))
  }
}
