import Console
import Course

/// The output of `lab hint` for one hole: the hints revealed so far, and where to get more help.
struct HintReport {
  let hints: Hints
  /// The number of hints to show.
  let shown: Int
  let lesson: Lesson
  /// The location of the hole; nil if it is filled.
  let openHole: OpenHole?
  /// Whether there is a solution to compare with.
  let hasSolution: Bool
  /// Whether some of the lesson's files are missing, in which case the hole may or may not be filled.
  var hasMissingFiles = false
  /// The form in which the student is solving the lesson. The open form has no holes.
  var form = Form.guided
  var hasNote = true

  func text(on terminal: Terminal) -> String {
    let title = terminal.styled("Hole \(hints.hole): \(hints.topic)", .bold)
    let missingNotice =
      hasMissingFiles ? "Some files are missing. Restore them with `swift run lab start \(lesson.number)`." : nil
    let filledNotice =
      form == .guided
      ? "You have already filled this hole." : "The open form has no holes, but the same rule applies to your server."
    let state = openHole?.location ?? missingNotice ?? filledNotice
    return [title + "\n" + state, hints.text(through: shown), footer].joined(separator: "\n\n")
  }

  /// Where to get more help.
  private var footer: String {
    guard shown == Hints.count else {
      return "Hint \(shown) of \(Hints.count). For the next hint, run `swift run lab hint \(hints.hole)`.".wrapped()
    }
    let solution = hasSolution ? ", or view the solution with `swift run lab diff \(lesson.number) --spoil`" : ""
    guard openHole != nil, hasNote else { return "That was the last hint." }
    return "That was the last hint. If you are still stuck, read \(lesson.note)\(solution).".wrapped()
  }

  /// The JSON output.
  var document: Document {
    Document(
      hole: hints.hole, about: hints.topic, isOpen: openHole != nil, shown: shown, of: Hints.count,
      hints: Array(hints.steps.prefix(shown)))
  }

  struct Document: Encodable {
    let hole: String
    let about: String
    let isOpen: Bool
    let shown: Int
    let of: Int
    let hints: [String]
  }
}
