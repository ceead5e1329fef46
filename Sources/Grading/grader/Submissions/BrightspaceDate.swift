/// The time of a submission in a Brightspace download, such as `Oct 5, 2026 1159 PM` or `5 October 2026 23_59`.
struct BrightspaceDate {
  /// The digits of year, month, day, hour and minute, so that a later time has a higher number.
  let number: Int

  private static let months = [
    "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november",
    "december",
  ]

  /// Nil unless the month has its English name.
  init?(_ text: Substring) {
    let pattern = /(?:(\d\d?) )?([a-z]{3,}) (?:(\d\d?) )?(\d{4}) (\d\d?) ?(\d\d)(?: ?([ap]) ?m)?(?: .*)?/
    guard let date = text.words.joined(separator: " ").wholeMatch(of: pattern) else { return nil }
    let (_, dayBeforeMonth, monthName, dayAfterMonth, yearText, hourText, minuteText, halfOfDay) = date.output
    guard let month = Self.months.firstIndex(where: { $0.hasPrefix(monthName) }),
      let day = Int(dayBeforeMonth ?? dayAfterMonth ?? ""),
      let year = Int(yearText), var hour = Int(hourText), let minute = Int(minuteText)
    else { return nil }
    if let halfOfDay { hour = hour % 12 + (halfOfDay == "p" ? 12 : 0) }
    number = [year, month + 1, day, hour, minute].reduce(0) { $0 * 100 + $1 }
  }
}
