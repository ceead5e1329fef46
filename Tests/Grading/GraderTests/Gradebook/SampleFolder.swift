import Console
import CourseTestSupport
import Foundation

@testable import Course
@testable import grader

/// A grade folder named `grades`, on which a test runs several commands.
struct SampleFolder {
  let files: Checkout

  /// Runs `body` with a temporary folder that has these points by submission, and `manual` as its `manual.csv`.
  static func with(points: [String: Int], manual: String? = nil, _ body: (SampleFolder) throws -> Void) throws {
    try withCheckout(of: []) { files in
      let folder = SampleFolder(files: files)
      try folder.add(points)
      if let manual { try files.write(manual, to: "grades/manual.csv") }
      try body(folder)
    }
  }

  func add(_ points: [String: Int]) throws {
    try SampleGrades.write(points.map { SampleGrades.grade($0, points: $1) }, to: files.url("grades"))
  }

  /// Adds later submissions with a command, which sees the folder as it was before them.
  @discardableResult
  func receive(_ grades: [SubmissionGrade], at time: Int, roster: String? = nil, options: [String] = []) throws
    -> String
  {
    let grades = grades.map { grade in
      var grade = grade
      grade.attempt?.received = time
      grade.attempt?.changed = time
      return grade
    }
    try SampleGrades.write(grades, to: files.url("part-\(time)"))
    return try merge(roster: roster, options: [files.url("part-\(time)").path] + options)
  }

  /// Runs `lab grade merge`, and returns its report or its error.
  @discardableResult
  func merge(
    into output: String = "grades", roster: String? = nil, settings: String? = nil, options: [String] = []
  ) throws -> String {
    var arguments = [files.url("grades").path, "--output", files.url(output).path] + options
    for case (let name, let text?) in [("roster", roster), ("settings", settings)] {
      try files.write(text, to: name)
      arguments += ["--\(name)", files.url(name).path]
    }
    let printed = CapturedOutput()
    do {
      try MergeCommand(parsing: arguments).run(in: Context(checkout: files, terminal: printed.terminal))
    } catch let error as CommandError {
      return error.message
    }
    return printed.standardOutput
  }

  /// The cells below a heading of a CSV file; empty if it has no such column.
  func column(_ heading: String, in path: String = "grades/grades.csv") throws -> [String] {
    let rows = ValueTable(reading: try files.text(of: path)).rows
    guard let column = rows[0].firstIndex(of: heading) else { return [] }
    return rows.dropFirst().map { $0[column] }
  }

  /// The contents of one of a submission's reports, by default its feedback page.
  func feedback(_ file: String = "index.html", for submission: String) throws -> String {
    try files.text(of: "grades/\(GradeReports.folder(of: submission))/\(file)")
  }

  /// The pages in a feedback archive, by their names in it.
  func pages(for service: FeedbackUpload.Service) throws -> [String: String] {
    func entries(_ bytes: [UInt8]) throws -> [Archive.Entry] {
      try ZipReader(bytes: bytes, limits: ArchiveLimits()).entries()
    }
    return try entries(files.bytes(of: "grades/\(service.archive)")).reduce(into: [:]) { pages, entry in
      let page = service == .canvas ? try entries(entry.contents())[0] : entry
      pages[entry.path, default: ""] += String(decoding: try page.contents(), as: UTF8.self)
    }
  }
}
