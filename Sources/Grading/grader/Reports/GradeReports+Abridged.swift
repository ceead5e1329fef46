import Console
import Course

/// Reading a whole class without parsing or keeping every test result.
extension GradeReports {
  private struct Abridged: Codable {
    let path: String
    let grade: SubmissionGrade
    let totals: [LabTotals]
  }

  /// Like `readGrades`, but the grades are abridged.
  func readAbridgedGrades() -> [SubmissionGrade] { gradeFiles.compactMap(abridgedGrade(in:)) }

  /// The stored grade of one submission.
  func readFullGrade(of submission: String) throws -> SubmissionGrade {
    let path = "\(Self.folder(of: submission))/\(Self.gradeFile)"
    guard let grade = grade(in: path) else {
      throw CommandError.environment("cannot read \(output.url(path).relativePath); grade that submission again")
    }
    return grade
  }

  /// Restores what abridging removed from a grade of this folder.
  func unabridged(_ grade: SubmissionGrade) throws -> SubmissionGrade {
    var full = grade
    if grade.isAbridged { full.labs = try readFullGrade(of: grade.submission).labs }
    return full
  }

  /// Removes a stored grade unless it matches its abridged form, and returns whether it did.
  func discardIfAltered(_ abridged: SubmissionGrade) throws -> Bool {
    let folder = Self.folder(of: abridged.submission)
    let path = "\(folder)/\(Self.gradeFile)"
    if grade(in: path)?.abridged == abridged, abridgedGrade(in: path) == abridged { return false }
    try FolderTree(output.url(folder)).remove()
    return true
  }

  func abridgedGrade(in path: String) -> SubmissionGrade? { cachedGrade(in: path) ?? grade(in: path)?.abridged }

  func cachedGrade(in path: String) -> SubmissionGrade? {
    guard let cached = cache(for: path).read(), cached.path == path, cached.totals.count == cached.grade.labs.count
    else { return nil }
    var grade = cached.grade
    for index in grade.labs.indices { grade.labs[index].storedTotals = cached.totals[index] }
    return grade
  }

  /// Caches a stored grade. Reading never does, because a folder that is only read must stay unchanged.
  func cacheGrade(in path: String) {
    guard cachedGrade(in: path) == nil, let grade = grade(in: path)?.abridged else { return }
    cache(for: path).write(Abridged(path: path, grade: grade, totals: grade.labs.map(\.totals)))
  }

  private func cache(for path: String) -> ReportCache<Abridged> {
    ReportCache(
      folder: "\(output.root.path)/\(path.dropLast(Self.gradeFile.count + 1))", name: ".grade.cache",
      files: [Self.gradeFile])
  }
}
