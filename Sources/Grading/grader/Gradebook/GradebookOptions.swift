import Console
import Course
import Foundation

/// The options that turn grades into the marks of a class. Changing them does not regrade anything.
struct GradebookOptions: Codable, Equatable, Sendable {
  static let optionNames = ["--attempts", "--settings", "--roster", "--missing", "--points"]

  /// Which of a student's submissions counts.
  var attempts: AttemptRule?
  /// The path of the settings file.
  var settings: String?
  /// The path of the roster.
  var roster: String?
  var missing: MissingWork?
  /// The assignment's maximum, to which `results.json` and the import file are scaled.
  var points: Double?
  /// The text that `Labs/settings.json` had when the folder was created, if it had any gradebook settings.
  var courseSettings: String?
  /// What the folder remembers about its students.
  var students: [StudentRecord]?

  init() {}

  init(_ arguments: Arguments) throws {
    attempts = try arguments.choice("--attempts", of: AttemptRule.allCases.map(\.rawValue)).flatMap(AttemptRule.init)
    settings = arguments.text("--settings").map { URL(filePath: $0).absoluteURL.path }
    roster = arguments.text("--roster").map { URL(filePath: $0).absoluteURL.path }
    missing = try arguments.choice("--missing", of: MissingWork.allCases.map(\.rawValue)).flatMap(MissingWork.init)
    points = try arguments.text("--points").map { text in
      guard let points = Double(text), (0.01...1e6).contains(points) else {
        throw CommandError.usage("--points requires a positive number, such as 20 or 7.5, not \"\(text)\"")
      }
      return points
    }
  }

  var rule: AttemptRule { attempts ?? .latest }

  /// Fills the options that were not given from the output folder, and then from the folders that are merged into it.
  /// Adding a late submission must not change the marks of the others.
  func inheriting(from output: GradeReports, parts: [GradeReports] = [], on terminal: Terminal) throws
    -> GradebookOptions
  {
    if let settings {
      let folders = try output.readGradebookOptions()?.settings == nil ? parts : [output]
      for stored in try folders.compactMap({ try $0.readGradebookOptions()?.settings }) {
        try GradeSettings.checkReplacement(of: stored, by: settings)
      }
    }
    var merged = self
    for folders in [[output], parts] {
      let stored = try folders.compactMap { try $0.readGradebookOptions() }
      func inherit<Value>(_ option: WritableKeyPath<Self, Value?>, _ name: String, by identity: (Value) -> AnyHashable)
        throws
      {
        let values = stored.compactMap { $0[keyPath: option] }
        guard merged[keyPath: option] == nil else { return }
        guard Set(values.map(identity)).count <= 1 else {
          throw CommandError.usage("the folders were graded with different \(name) values; pass \(name) to choose one")
        }
        merged[keyPath: option] = values.first
      }
      try inherit(\.attempts, "--attempts") { $0 }
      try inherit(\.settings, "--settings") { FileManager.default.contents(atPath: $0) }
      try inherit(\.roster, "--roster") { FileManager.default.contents(atPath: $0) }
      try inherit(\.missing, "--missing") { $0 }
      try inherit(\.points, "--points") { $0 }
      merged.courseSettings = merged.courseSettings ?? stored.compactMap(\.courseSettings).first
    }
    let inherited = merged.commandLineOptions.filter { !commandLineOptions.contains($0) }.joined(separator: " ")
    if !inherited.isEmpty {
      terminal.printStatus("Using the options stored in \(GradeReports.optionsFile): \(inherited)")
    }
    return merged
  }

  /// Gives a new folder the course's gradebook settings. Later edits are usually meant for the next assignment, so an
  /// existing folder follows them only if `--settings` names the course's file.
  mutating func useCourseSettings(isNewFolder: Bool, in context: Context) throws {
    if let settings, context.checkout.hasSettings(at: URL(filePath: settings)) {
      courseSettings = nil
    } else if isNewFolder {
      courseSettings = try GradeSettings.text(in: context.checkout)
    } else if (try? GradeSettings.text(in: context.checkout)) != courseSettings {
      context.terminal.printStatus(
        "The grades keep their own gradebook settings, although \(CourseSettings.file) differs; --settings "
          + "changes them."
      )
    }
  }

  private var commandLineOptions: [String] {
    zip(Self.optionNames, [attempts?.rawValue, settings, roster, missing?.rawValue, points?.compact])
      .compactMap { name, value in value.map { "\(name) \($0)" } }
  }
}
