import Console
import Course

/// `lab`: the lessons, and the one thing to do next.
struct MapCommand: Command {
  static let name = "map"
  static let example = "map"
  static let purpose = "the lessons, what is done, and what to do next"

  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    let map = try CourseMap(of: context.checkout)
    if try context.checkout.isProgressDamaged {
      context.terminal.note(
        "\(Progress.file) is damaged, so no results are shown. Run the tests again to record new ones.")
    }
    try context.show(format, text: map.text(on: context.terminal), document: map.document)
    return true
  }
}

extension MapCommand {
  init(parsing words: ArraySlice<String>) throws {
    let arguments = try Arguments(words, of: Self.name, values: ["--format"])
    try arguments.refuseOperands(after: 0)
    format = try arguments.format()
  }

  static let help = """
    swift run lab [map] [--format text|json]

    Shows the lessons, how many holes are filled, how many tests passed in the last run and what they are worth, and
    the one thing to do next. "Untested edits" means that the files have changed since the last run. "Tests
    changed" means that the last run used other tests, so its points are not counted.

      --format json    prints one JSON document

    Examples:
      swift run lab
      swift run lab map --format json
    """
}
