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
    for entry in entries where entry.url.isFolder || entry.url.isArchive {
      guard entry.url.uploadName?.isDistinctive != true, let warning = LabCopies(at: entry.url).authorshipWarning else {
        return
      }
      example = example ?? "\(entry.url.lastPathComponent.quoted) \(warning)"
    }
    guard let example, !entries.contains(where: { $0.url.pathExtension == "swift" }) else { return }
    throw CommandError.usage(example)
  }

  /// The positions of the submissions that have the same name in different folders, which may be dates or sections. The
  /// gradebook decides whose they are. Throws if a shared name does not identify any student.
  func namesakes() throws -> [Int] {
    let work = entries.indices.filter { index in
      let url = entries[index].url
      return url.isFolder || url.isArchive || url.pathExtension == "swift"
    }
    let groups = Dictionary(grouping: work) { [entries[$0].attempt.student, entries[$0].attempt.account] }.values
    return try groups.filter { $0.count > 1 }.sorted { $0[0] < $1[0] }.flatMap { indices -> [Int] in
      let group = indices.map { entries[$0] }
      let student = group[0].attempt.student
      let plain = indices.filter { UploadName(entries[$0].name) == nil }
      let identifiesNobody =
        plain.isEmpty ? imitateCanvas(group) : (Self.isGeneric(student) || student.hasSuffix(".swift"))
      if identifiesNobody {
        throw CommandError.usage(
          "\(shortList(group.map { $0.pathSuffix(3) })) would count as attempts of \(student.quoted), but may be "
            + "from different students. If they are, name each after its student's ID. Otherwise, grade the later "
            + "attempt into the same folder with a separate command")
      }
      let folders = Set(plain.map { entries[$0].url.pathComponents.dropLast().filter { $0 != student } })
      return folders.count > 1 ? plain : []
    }
  }

  /// Whether the names seem to start with a course and a term, like `cs_2026_101_ann` and `cs_2026_102_ben`.
  private func imitateCanvas(_ group: [Entry]) -> Bool {
    let student = group[0].attempt.student
    guard group[0].attempt.system == .canvas else { return false }
    let files = group.compactMap { UploadName($0.name)?.file.replacing(/(-\d{1,2})+$/, with: "") }
    let isOnlyName = entries.allSatisfy { $0.attempt.system != .canvas || $0.attempt.student == student }
    return isOnlyName && (Self.isGeneric(student) || Set(files.compactMap(LabCopies.author)).count > 1)
  }
}
