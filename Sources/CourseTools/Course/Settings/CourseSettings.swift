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

  /// Without a rubric, a lab's score is the sum of the points of the tests that pass.
  package var rubric: Rubric?
  package var withholdHints = false
  package var withholdNotes = false

  package init() {}

  /// Reads the settings of a course or a student repository, in which an omitted key has its built-in default. The
  /// rubric is checked against the tests of `course`.
  package init(reading file: URL, in course: Checkout) throws { try read(file, in: course) { Rubric() } }

  /// These settings, with the changes that a `--settings` file states. The course's own file replaces all of them.
  package func applying(_ file: URL, in course: Checkout) throws -> CourseSettings {
    guard !course.hasSettings(at: file) else { return try CourseSettings(reading: file, in: course) }
    var settings = self
    try settings.read(file, in: course) { try rubric ?? course.settings.rubric ?? Rubric() }
    return settings
  }

  /// The settings without the names of hidden tests, which a student's `lab test` would reject as misspelled.
  package func withoutHiddenTests(of course: Checkout) throws -> CourseSettings {
    var settings = self
    for lesson in Lesson.all {
      guard let weights = rubric?.testWeights[lesson.number] else { continue }
      let table = try course.testNames(of: lesson)
      let visible = weights.filter { name, _ in
        let tests = table.chosen(by: name).filter(table.names.contains)
        return tests.isEmpty || !tests.allSatisfy(table.hidden.contains)
      }
      settings.rubric?.testWeights[lesson.number] = visible.isEmpty ? nil : visible
    }
    return settings
  }

  /// - Parameter base: the rubric that supplies the keys that the file's rubric omits.
  private mutating func read(_ file: URL, in course: Checkout, base: () throws -> Rubric) throws {
    guard let data = try? Data(contentsOf: file) else {
      throw CommandError.usage("cannot read the settings file \(file.path)")
    }
    do {
      let settings = try SettingsValue(parsing: DecodedText(Array(data)).text)
      try settings.accept(Self.keys)
      // One assignment's settings can refer to the course's, so that the rubric is written only once.
      if let name = try? settings["rubric"]?.text(), !course.hasSettings(at: file) {
        guard name == "course" else {
          throw Unreadable("\"rubric\" must be \"course\", an object or null, not \(name.quoted)")
        }
        rubric = try course.settings.rubric
        guard rubric != nil else { throw Unreadable("it refers to the course's rubric, but \(Self.file) has none") }
      } else if let value = settings["rubric"] {
        rubric = value.isNull ? nil : try Rubric(value, over: base(), in: course)
      }
      withholdHints = try settings["withholdHints"]?.flag() ?? withholdHints
      withholdNotes = try settings["withholdNotes"]?.flag() ?? withholdNotes
    } catch let error as Unreadable {
      throw CommandError.usage("\(file.path): \(error.reason)")
    }
  }
}

extension Checkout {
  /// The settings of this checkout or student repository.
  package var settings: CourseSettings {
    get throws {
      guard exists(CourseSettings.file) else { return CourseSettings() }
      do { return try CourseSettings(reading: url(CourseSettings.file), in: self) } catch let error as CommandError {
        throw CommandError.usage("\(error.message)\nTo undo your edits, run `git restore \(CourseSettings.file)`.")
      }
    }
  }

  fileprivate func hasSettings(at file: URL) -> Bool {
    file.resolvingSymlinksInPath().path == url(CourseSettings.file).resolvingSymlinksInPath().path
  }
}
