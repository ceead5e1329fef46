import Console
import Course
import Foundation

/// Distinguishes one student's folder or archive, which may include backups, from one with the work of several.
///
/// A copy is a folder of lab files or a nested archive. Its author is the part of its path that describes neither the
/// work nor its version: `ann/raft-v2/Labs` has the author `ann`.
struct LabCopies {
  private typealias Path = [String]

  /// Opening a nested archive may mean decompressing it. Any further ones are assumed to contain labs.
  private static let maxOpenedArchives = 8

  /// One copy's path for each author.
  private let examples: [String]

  var mayHaveSeveralAuthors: Bool { examples.count > 1 }

  /// The problem and its remedies, to follow the submission's name; nil if it has one author.
  var authorshipWarning: String? {
    guard mayHaveSeveralAuthors else { return nil }
    return "may contain the work of several students: \(shortList(examples)). If it does, pass an unpacked folder for"
      + " each section, with one entry per student and no Swift files or lab folders beside them. If it is one"
      + " student's, move the extra copies into a folder named backup"
  }

  /// An unreadable submission has no copies. Its grade reports the problem.
  init(at url: URL) {
    self.init(among: (try? Archive(at: url, limits: ArchiveLimits(entries: 200_000)))?.entries ?? [])
  }

  init(among entries: [Archive.Entry]) {
    let files = entries.filter { $0.kind == .file }
      .compactMap { entry in (try? SubmittedPath(entry.path)).map { (path: $0, entry: entry) } }
      .filter { !$0.path.components.contains { $0 == "Tests" || $0 == "Sources" } }
    let archives = files.filter {
      !$0.path.isSwift && Submission.archiveExtension(of: URL(filePath: $0.path.name)) != nil
    }
    let labArchives = archives.enumerated().filter { index, archive in
      index >= Self.maxOpenedArchives || Self.mayContainLab(archive.entry)
    }
    let copies = Self.folders(of: files.map(\.path).filter(\.isSwift)) + labArchives.map(\.element.path.components)
    let current = copies.filter { !$0.contains(where: Self.isBackup) }
    let authors = Dictionary(grouping: current.isEmpty ? copies : current) { $0.compactMap(Self.author) }
    // One copy nested in another is a backup under any name. Two may be students beside a stray lab.
    let outer = Set(authors.keys.flatMap { author in author.indices.map { Array(author[..<$0]) } })
    examples = authors.filter { !outer.contains($0.key) }
      .compactMap { $0.value.map { $0.joined(separator: "/") }.min() }.sorted()
  }

  private static func mayContainLab(_ entry: Archive.Entry) -> Bool {
    guard let entries = try? Archive.entries(of: entry.contents(), limits: ArchiveLimits()) else { return true }
    return entries.contains { $0.path.hasSuffix(".swift") || $0.path.hasSuffix(".zip") }
  }

  /// The lab folders, and the folders outside them that repeat the name of another folder's Swift file.
  private static func folders(of files: [SubmittedPath]) -> [Path] {
    let parents = files.map { Array($0.folder.prefix { $0 != "Open" }) }
    let labs = Set(parents.filter { $0.last.map(isLabFolder) == true })
    let counts = Dictionary(files.map { ($0.name, 1) }, uniquingKeysWith: +)
    let loose = zip(files, parents).compactMap { file, parent -> Path? in
      guard !file.ancestors.contains(where: labs.contains) else { return nil }
      if UploadName(file.name) != nil { return file.components }
      return counts[file.name] == 1 || ["Package.swift", "main.swift"].contains(file.name) ? nil : parent
    }
    return Array(labs.union(loose))
  }
}

// MARK: Names

extension LabCopies {
  private static let backupWords: Set = ["backup", "backups", "bak", "copy"]
  private static let earlierWords: Set = ["old", "older", "orig", "original", "previous", "draft", "starter", "tmp"]
  private static let neutralWords: Set = [
    "raft", "raftlabs", "lab", "labs", "submission", "handin", "handout", "solution", "assignment", "homework", "hw",
    "project", "archive", "work", "code", "src", "repo", "course", "main", "master", "my", "new", "final", "latest",
  ]

  /// Whether a name suggests that another copy by the same author is more recent.
  static func isEarlier(_ name: String) -> Bool { isBackup(name) || !earlierWords.isDisjoint(with: name.words) }

  /// Whether a name belongs to a backup instead of a student. `Ben Old` does not.
  private static func isBackup(_ name: String) -> Bool {
    let words = name.words.map { $0.filter(\.isLetter) }
    if !backupWords.isDisjoint(with: words) { return true }
    return !earlierWords.isDisjoint(with: words) && author(in: name.filter { !$0.isNumber }) == nil
  }

  /// The name, if it may identify a student, without the words for the work and its version.
  static func author(in name: String) -> String? {
    guard name != "Labs", !isLabFolder(name) else { return nil }
    if let attempt = UploadName(name)?.attempt {
      return attempt.blackboardStem(in: name) ?? "\(attempt.student) \(attempt.account ?? "")"
    }
    // `lab submit` leaves these archives in the student's repository.
    guard name.wholeMatch(of: /submission(-(\d|10))*\.zip/) == nil else { return nil }
    let version = /\b(labs?|hw|v|version|attempt|try) ?\d{1,2}\b/.ignoresCase()
    let stem = Submission.name(of: URL(filePath: name))
    let words = stem.replacing(/[-_.]/, with: " ").replacing(version, with: "").split(separator: " ")
    let rest = words.filter { !neutralWords.contains($0.lowercased()) && !earlierWords.contains($0.lowercased()) }
    return rest.isEmpty ? nil : rest.joined(separator: " ")
  }

  private static func isLabFolder(_ name: String) -> Bool {
    Lesson.all.contains { $0.labFolder.lowercased() == "labs/\(name.lowercased())" }
  }
}
