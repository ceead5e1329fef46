import Console
import Course

/// `lab`: shows the student's progress and the next step.
struct MapCommand: Command {
  static let name = "map"
  static let example = "map"
  static let purpose = "show your progress and what to do next"

  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    let map = try CourseMap(of: context.checkout)
    if try context.checkout.isProgressDamaged {
      context.terminal.printStatus(
        "\(Progress.file) is damaged, so no results are shown. Run the tests again to record new ones.")
    }
    try context.show(format, text: map.text(on: context.terminal), document: map.document)
    return true
  }
}

extension MapCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name, values: ["--format"])
    try arguments.rejectOperands(after: 0)
    format = try arguments.format()
  }

  static let help = """
    swift run lab [map] [--format text|json]

    Lists the lessons with the holes that you have filled, and the tests passed and mark earned in the last run. Then
    it suggests the next step.

    The status "untested edits" means that your files have changed since the last run. The status "tests changed" means
    that the last run used an older version of the tests, so its points no longer count.

      --format json    print the result as JSON

    Examples:
      swift run lab
      swift run lab map --format json
    """
}
