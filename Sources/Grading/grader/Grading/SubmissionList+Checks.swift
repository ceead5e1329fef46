import Console
import Foundation

/// The layouts that are refused because they could merge students.
extension SubmissionList {
  /// Refuses two encodings of one name, such as `é` as one and as two code points, which Swift treats as equal.
  static func checkEncodings(of uploads: [URL]) throws {
    var encodings: [String: [UInt8]] = [:]
    for url in uploads where url.uploadName == nil {
      let bytes = Array(url.path.utf8)
      guard let other = encodings.updateValue(bytes, forKey: url.path), other != bytes else { continue }
      throw CommandError.usage(
        "two submissions are named \(url.lastPathComponent.quoted) in different encodings; rename one of them")
    }
  }

  /// Refuses names that only look like Canvas's, such as `lab_2026_101_ann` and `lab_2026_101_ben`, which would count
  /// as one student's. Canvas gives each file its own ID.
  static func checkCanvasIDs(of uploads: [URL]) throws {
    var names: [Attempt: String] = [:]
    for name in uploads.filter({ $0.isArchive || $0.isFolder }).map(Submission.name) {
      let attempt = Attempt(named: name)
      guard attempt.system == .canvas, let other = names.updateValue(name, forKey: attempt), other != name else {
        continue
      }
      throw CommandError.usage(
        "\(other.quoted) and \(name.quoted) are named like the same Canvas upload, but may be from different students;"
          + " remove the numbers that the names share, or remove the duplicate")
    }
  }

  /// Refuses a list in which every submission looks like a class or a section. If only some do, `Submission` leaves
  /// those ungraded.
  func checkLayout() throws {
    var example: String?
    for place in places where place.url.isFolder || place.url.isArchive {
      guard place.url.uploadName?.isDistinctive != true, let doubt = LabCopies(at: place.url).doubt else { return }
      example = example ?? "\(place.url.lastPathComponent.quoted) \(doubt)"
    }
    guard let example, !places.contains(where: { $0.url.pathExtension == "swift" }) else { return }
    throw CommandError.usage(example)
  }

  /// Refuses to treat submissions as attempts of one student if the only evidence is a name that two could share.
  func checkNamesakes() throws {
    let work = places.filter { $0.url.isFolder || $0.url.isArchive || $0.url.pathExtension == "swift" }
    let groups = Dictionary(grouping: work) { [$0.attempt.student, $0.attempt.account] }.values
    for group in groups.sorted(by: { $0[0].name < $1[0].name }) where group.count > 1 {
      guard UploadName(group[0].name) == nil ? !Self.areResubmissions(group) : imitateCanvas(group) else { continue }
      throw CommandError.usage(
        "\(shortList(group.map { $0.tail(3) })) would count as attempts of \(group[0].attempt.student.quoted), but may"
          + " be from different students. If they are, name each after its student's ID. Otherwise, grade the later"
          + " attempt into the same folder with a separate command")
    }
  }

  /// Whether the submissions' folders differ only in time, as `lab1` and `lab1-late` do, but two sections do not.
  private static func areResubmissions(_ group: [Place]) -> Bool {
    let student = group[0].attempt.student
    let folders = Set(group.map { Set($0.url.pathComponents.dropLast()).subtracting([student]) })
    let time = /(late|week|attempt|resubmi[a-z]+|extensions?|regrades?)\d*/
    let originals = folders.count { folder in
      let distinct = folder.filter { name in !folders.allSatisfy { $0.contains(name) } }
      return !distinct.contains { $0.words.contains { $0.wholeMatch(of: time) != nil } }
    }
    return originals <= 1 && !isGeneric(student)
  }

  /// Whether the names seem to start with a course and a term, like `cs_2026_101_ann` and `cs_2026_102_ben`.
  private func imitateCanvas(_ group: [Place]) -> Bool {
    let student = group[0].attempt.student
    guard group[0].attempt.system == .canvas else { return false }
    let files = group.compactMap { UploadName($0.name)?.file.replacing(/(-\d{1,2})+$/, with: "") }
    let isOnlyName = places.allSatisfy { $0.attempt.system != .canvas || $0.attempt.student == student }
    return isOnlyName && (Self.isGeneric(student) || Set(files.compactMap(LabCopies.author)).count > 1)
  }
}
