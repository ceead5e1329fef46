import Console
import Course

/// The part of a report that leads from one hole to the next.
extension Report {
  /// Confirms the hole that the student has just filled; empty if there is none.
  var finishedHole: String {
    guard let number = grade.finishedHole, !stoppedEarly, unexplainedFailure == nil else { return "" }
    // A selection of tests may not cover the hole.
    let state = only == nil ? "done: no test fails so far" : "filled, and none of the selected tests fails"
    return terminal.styled("Hole \(number) is \(state).", .green)
  }

  /// Names the call to delete or the hole to fill next, with its location; empty if there is none.
  var nextHole: String {
    if let hole = grade.openHoles.first(where: \.isLeftOver) {
      let reason = "You have written code for hole \(hole.number), but no test that reaches this call can pass."
      return terminal.styled("Delete the call to `hole` at \(hole.location)", .bold) + "\n"
        + reason.wrapped(to: terminal.reportColumns)
    }
    guard let number = grade.nextHole else { return "" }
    let location = grade.openHoles.first { $0.number == number }.map { " (\($0.location))" } ?? ""
    return terminal.styled(
      "Fill hole \(number) \(mainTest?.verdict == .failed ? "after that" : "first")\(location)", .bold)
  }
}
