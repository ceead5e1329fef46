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

  /// Without a rubric, a lab's score is the sum of the points of the tests that pass.
  package var rubric: Rubric?
  package var withholdHints = false
  package var withholdNotes = false

  package init() {}

  /// Reads a settings file, and checks its rubric against the tests of `course`.
  package init(reading file: URL, in course: Checkout) throws {
    guard let data = try? Data(contentsOf: file) else {
      throw CommandError.usage("cannot read the settings file \(file.path)")
    }
    do {
      let settings = try SettingsValue(parsing: DecodedText(Array(data)).text)
      try settings.accept(Self.keys)
      let isCourseFile = file == course.url(Self.file)
      // One assignment's settings can refer to the course's, so that the rubric is written only once.
      if let name = try? settings["rubric"]?.text(), !isCourseFile {
        guard name == "course" else {
          throw Unreadable("\"rubric\" must be \"course\" or an object, not \(name.quoted)")
        }
        self = try course.settings
        guard rubric != nil else { throw Unreadable("it refers to the course's rubric, but \(Self.file) has none") }
      } else if let value = settings["rubric"] {
        rubric = try Rubric(value, in: course)
        // Partial credit depends on the course's test weights, so changing another key must not drop them.
        if value["testWeights"] == nil, !isCourseFile {
          rubric?.testWeights = try course.settings.rubric?.testWeights ?? [:]
        }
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
}
