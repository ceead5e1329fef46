import Console
import Course

/// The events of a run, about one per row. Each row has the event's number, and its time in milliseconds.
struct EventList {
  let events: [Diagnosis.Event]
  let terminal: Terminal

  /// The marked events, and the `limit` most important others. Their numbers show where events are missing.
  ///
  /// - Parameter part: selects among those, for a list that is interrupted by text.
  func text(limit: Int, where part: (Diagnosis.Event) -> Bool = { _ in true }) -> String {
    events.mostImportant(limit).filter(part).map { text(of: $0, isBrief: true) }.joined(separator: "\n")
  }

  /// The rows of an event, followed by what it printed.
  ///
  /// - Parameter isBrief: whether to show only the end of the output, and only the effects of a long unmarked event.
  func text(of event: Diagnosis.Event, isBrief: Bool = false) -> String {
    let marker = [.violation: "!", .lead: ">"][event.importance]
    let number = (event.number.map(String.init) ?? "").alignedRight(in: "\((events.last?.position ?? 0) + 1)".count)
    let time = "\(event.milliseconds)".alignedRight(in: "\(events.last?.milliseconds ?? 0)".count)
    let prefix = "\(marker ?? " ") \(number) \(time)ms  "
    let width = terminal.reportColumns - prefix.count
    let isReplaced = isBrief && marker == nil && event.text.count > width && !event.effects.isEmpty
    let text = isReplaced ? event.effects : event.text
    let rows = text.count <= width ? prefix + text : text.wrapped(to: terminal.reportColumns, after: prefix)
    let printed = event.printed.suffix(!isBrief ? .max : marker == nil ? 3 : 6)
    let output = ((printed.count < event.printed.count ? ["…"] : []) + printed).map {
      "".padded(to: prefix.count) + "print: \($0.singleLine)".shortened(to: isBrief ? width : .max)
    }
    let explanation = event.explanation.map { [$0.wrapped(to: terminal.reportColumns)] } ?? []
    return ([marker == nil ? rows : terminal.styled(rows, .bold)] + output + explanation).joined(separator: "\n")
  }

  /// The list as a part of a report, below a heading. It is left out if the report has no room for any event.
  func element(below heading: String) -> FittedReport.Element {
    .events { limit in
      let rows = text(limit: limit)
      return rows.isEmpty ? "" : "\(heading):".wrapped(to: terminal.reportColumns) + "\n" + rows
    }
  }
}
