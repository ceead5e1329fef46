import Console
import Foundation

/// The public part of the instructor's settings file, which `lab handout` copies to the students.
package struct CourseSettings: Encodable, Equatable, Sendable {
  /// The course's own settings. Repositories from before version 4 have none.
  package static let file = "Labs/settings.json"

  /// All keys of a settings file. Only the grader reads those after the first three.
  package static let keys = [
    "rubric", "withholdHints", "withholdNotes", "weights", "late", "column", "columns", "submissions", "assignment",
    "sheet", "encoding",
  ]

  /// The keys that students receive.
  package static let publicKeys = keys.prefix(3)

  package var rubric: Rubric
  package var withholdHints = false
  package var withholdNotes = false

  package init(rubric: Rubric = Rubric()) { self.rubric = rubric }

  /// Reads the settings of a course or a student repository, in which an omitted key has its built-in default. The
  /// rubric is checked against the tests of `course`.
  package init(reading file: URL, for lessons: [Lesson] = Lesson.all, in course: Checkout) throws {
    self.init()
    try read(file, for: lessons, in: course)
  }

  /// The settings without the names of hidden tests, which a student's `lab test` would reject as misspelled.
  package func withoutHiddenTests(of course: Checkout) throws -> CourseSettings {
    var settings = self
    for lesson in Lesson.all {
      guard let weights = rubric.testWeights[lesson.number] else { continue }
      let table = try course.pointsTable(of: lesson)
      let visible = weights.filter { name, _ in
        let tests = table.selected(by: name).filter(table.names.contains)
        return tests.isEmpty || !tests.allSatisfy(table.hidden.contains)
      }
      settings.rubric.testWeights[lesson.number] = visible.isEmpty ? nil : visible
    }
    return settings
  }

  /// The text of a settings file.
  package static func text(of file: URL) throws -> String {
    do {
      return try String(reading: file)
    } catch {
      throw CommandError.usage("cannot read the settings file \(file.path): \(error.reason)")
    }
  }

  /// Applies the changes in a file.
  fileprivate mutating func read(_ file: URL, for lessons: [Lesson], in course: Checkout) throws {
    let text = try Self.text(of: file)
    do {
      let settings = try SettingsValue(parsing: text)
      try settings.requireKnownKeys(Self.keys)
      // One assignment's settings can refer to the course's, so that the rubric is written only once.
      if let name = try? settings["rubric"]?.text(), !course.hasSettings(at: file) {
        guard name == "course" else {
          throw Unreadable("\"rubric\" must be \"course\" or an object, not \(name.quoted)")
        }
        rubric = try course.settings(for: lessons).rubric
      } else if let value = settings["rubric"] {
        guard !value.isNull else {
          throw Unreadable("every lab is marked by a rubric; Notes/CHANGELOG.md has one to use instead of null")
        }
        rubric = try Rubric(value, over: rubric, for: lessons, in: course)
      }
      withholdHints = try settings["withholdHints"]?.flag() ?? withholdHints
      withholdNotes = try settings["withholdNotes"]?.flag() ?? withholdNotes
    } catch let error as Unreadable {
      throw CommandError.usage("\(file.path): \(error.reason)")
    }
  }
}

extension Checkout {
  /// The settings of this checkout or student repository, for all labs.
  package var settings: CourseSettings { get throws { try settings(for: Lesson.all) } }

  /// The settings that `lab test`, `lab handout` and `lab grade` use: `Labs/settings.json`, with the changes in `file`.
  ///
  /// - Parameters:
  ///   - lessons: the labs in use. The tests of the others may be unfinished, so their weights are not checked.
  ///   - stored: the settings that an existing student repository or grade folder keeps instead of the course's.
  ///     Passing the course's own file replaces all of them.
  package func settings(
    for lessons: [Lesson], applying file: URL? = nil, over stored: CourseSettings? = nil
  ) throws -> CourseSettings {
    if let file, hasSettings(at: file) { return try CourseSettings(reading: file, for: lessons, in: self) }
    var settings = try stored ?? ownSettings(for: lessons)
    if let file { try settings.read(file, for: lessons, in: self) }
    return settings
  }

  private func ownSettings(for lessons: [Lesson]) throws -> CourseSettings {
    guard exists(CourseSettings.file) else { return CourseSettings() }
    do {
      return try CourseSettings(reading: url(CourseSettings.file), for: lessons, in: self)
    } catch let error as CommandError {
      throw CommandError.usage("\(error.message)\nTo undo your edits, run `git restore \(CourseSettings.file)`.")
    }
  }

  /// Whether a file is this checkout's `Labs/settings.json`.
  package func hasSettings(at file: URL) -> Bool {
    file.resolvingSymlinksInPath().path == url(CourseSettings.file).resolvingSymlinksInPath().path
  }
}
