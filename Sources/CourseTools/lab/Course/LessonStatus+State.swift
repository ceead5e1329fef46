import Console

extension LessonStatus {
  /// The progress of a lesson. The raw values are part of the JSON output.
  enum State: String, Encodable {
    case filesMissing = "files missing"
    case given = "given"
    case notStarted = "not started"
    case inProgress = "begun"
    case broken = "does not compile"
    case changed = "untested edits"
    case outdated = "tests changed"
    case done = "done"

    /// The state as the text output shows it.
    var label: String { self == .inProgress ? "in progress" : rawValue }

    var style: Terminal.Style {
      switch self {
      case .filesMissing, .broken: .red
      case .inProgress, .changed, .outdated: .yellow
      case .done: .green
      case .given, .notStarted: .faint
      }
    }
  }

  var state: State {
    if !hasStarted { return .notStarted }
    if isBroken { return .broken }
    if isDone { return .done }
    if hasOutdatedResults { return .outdated }
    return hasChanged ? .changed : .inProgress
  }
}
