import Console
import Course

/// The events of a run, one per line, with the decisive ones marked.
struct EventList {
  private let heading: String
  /// Each event with its formatted lines.
  private let rows: [(event: Diagnosis.Event, text: String)]

  /// Nil if the failure has no simulated run.
  init?(of failure: Failure, showsSeed: Bool, on terminal: Terminal) {
    guard let diagnosis = failure.diagnosis, let run = failure.run, !diagnosis.events.isEmpty else { return nil }
    let seed = showsSeed ? ", seed \(run.seed); \(failure.failing) of \(failure.seedCount) seeds fail" : ""
    let conditions = "(\(counted(run.servers, "server"))\(seed))"
    let opening =
      diagnosis.shrinking.map {
        let length = $0.to < $0.from ? "was shrunk from \($0.from) events to \($0.to)" : "has \($0.to) events"
        return "The run \(conditions) \(length); other messages are lost."
      } ?? "The last events \(conditions)."
    self.init(diagnosis.events, opening: opening, on: terminal)
  }

  /// Creates a list whose heading begins with the sentence `opening`.
  init(_ events: [Diagnosis.Event], opening: String, on terminal: Terminal) {
    let roles = Set(events.map(\.role))
    let legend =
      switch (roles.contains(.violation), roles.contains(.cause)) {
      case (false, _): ""
      case (true, true): "; > led to the violation at !"
      case (true, false): "; ! is the violation"
      }
    heading = "\(opening) Times are in ms\(legend):".wrapped(to: terminal.reportColumns)
    let width = events.map(\.time.count).max() ?? 0
    rows = events.map { ($0, Self.text(of: $0, timeWidth: width, on: terminal)) }
  }

  /// The marked events, and the last `limit` others; empty if that leaves none.
  func text(limit: Int) -> String {
    let unmarked = Set(rows.filter { $0.event.role == .other }.suffix(limit).map(\.event.number))
    var lines = [heading]
    var next = 0
    for (event, text) in rows where event.role != .other || unmarked.contains(event.number) {
      if event.number > next { lines.append(gap(next..<event.number)) }
      lines.append(text)
      next = event.number + 1
    }
    return lines.count == 1 ? "" : lines.joined(separator: "\n")
  }

  /// Returns a placeholder for omitted events, or the event itself if there is only one and it fits on one line.
  private func gap(_ numbers: Range<Int>) -> String {
    let only = numbers.count == 1 ? rows.first { $0.event.number == numbers.lowerBound }?.text : nil
    return only.flatMap { $0.contains("\n") ? nil : $0 } ?? "  … \(numbers.count) more"
  }

  private static func text(of event: Diagnosis.Event, timeWidth: Int, on terminal: Terminal) -> String {
    let marker =
      switch event.role {
      case .violation: "!"
      case .cause: ">"
      case .other: " "
      }
    let prefix = "\(marker) \(event.time.alignedRight(in: timeWidth))  "
    let availableColumns = terminal.reportColumns - prefix.count
    // One event can apply hundreds of entries.
    let line = event.text.shortened(to: 2 * availableColumns - 10).wrapped(to: terminal.reportColumns, after: prefix)
    let printed = event.printed.suffix(event.role == .violation ? 6 : 3)
    let output = (printed.count < event.printed.count ? ["…"] : []) + printed
    let styledLine = event.role == .other ? line : terminal.styled(line, .bold)
    let outputLines = output.map {
      "".padded(to: prefix.count) + "print: \($0.singleLine)".shortened(to: availableColumns)
    }
    return ([styledLine] + outputLines).joined(separator: "\n")
  }
}
