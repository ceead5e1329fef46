import Console
import Course
import Foundation

// Reads and writes the progress file, and computes the checksums that show whether its results are current.

extension Checkout {
  /// The recorded progress, which is empty if the file is missing or damaged. Throws if a newer version wrote it.
  var progress: Progress {
    get throws { try storedProgress() ?? Progress() }
  }

  var isProgressDamaged: Bool {
    get throws { try exists(Progress.file) && !isFolder(Progress.file) && storedProgress() == nil }
  }

  /// Nil if the file is missing or damaged.
  private func storedProgress() throws -> Progress? {
    guard let data = FileManager.default.contents(atPath: url(Progress.file).path) else { return nil }
    try CourseVersion.rejectNewer(data, named: Progress.file)
    return try? JSONDecoder().decode(Progress.self, from: data)
  }

  /// A lesson's recorded results, excluding those from an older version of the tests.
  func currentResults(of lesson: Lesson) throws -> [Progress.Test] {
    let results = try progress.tests(of: lesson)
    guard !results.isEmpty else { return [] }
    let suite = try suiteChecksum(of: lesson)
    // Older files have no checksum. Version 2 had the same tests and points as version 3, and version 1 had others.
    let points = try pointsTable(of: lesson, in: form(of: lesson)).points
    let olderMatch = points.isEmpty || results.allSatisfy { $0.suite != nil || points[$0.test] == $0.points }
    return results.filter { $0.suite.map { $0 == suite } ?? olderMatch }
  }

  /// The checksum of the student's files for a lesson.
  func checksum(of lesson: Lesson) throws -> UInt32 { try checksum(of: lesson.labFolder) }

  /// The checksum of a lesson's tests and points tables, without the student's own.
  func suiteChecksum(of lesson: Lesson) throws -> UInt32 {
    let tables = files(in: lesson.testFolder, endingIn: PointsTable.fileName)
    return try checksum(of: lesson.testFolder, adding: tables, except: OwnTestFiles(of: lesson, in: self).paths)
  }

  private func checksum(of folder: String, adding others: [String] = [], except paths: [String] = []) throws -> UInt32 {
    let names = swiftFiles(in: folder) + others
    var contents: [UInt8] = []
    for name in names where !paths.contains("\(folder)/\(name)") {
      contents += name.utf8
      contents.append(0)
      contents += try bytes(of: "\(folder)/\(name)")
      contents.append(0)
    }
    return CRC32.of(contents)
  }
}

extension Context {
  /// Changes the recorded progress. Concurrent commands do not overwrite one another's changes, and nothing is written
  /// if nothing changes.
  func updateProgress(_ change: (inout Progress) -> Void) throws {
    var changed = try checkout.progress
    change(&changed)
    if try changed == checkout.progress { return }
    try FolderLock.withLock(checkout.makeFolder(".build/lab"), on: terminal) {
      if try checkout.isProgressDamaged { try setDamagedProgressAside() }
      var progress = try checkout.progress
      change(&progress)
      try checkout.write(try progress.json() + "\n", to: Progress.file)
    }
  }

  private func setDamagedProgressAside() throws {
    let folder = checkout.newBackupFolder(named: "progress")
    let file = try checkout.makeFolder(folder).appending(path: Progress.file)
    try FileManager.default.moveItem(at: checkout.url(Progress.file), to: file)
    terminal.printStatus("\(Progress.file) is damaged. It was moved to \(folder) and replaced with a new file.")
  }
}
