import Foundation

/// What the number in an xlsx cell means. Durations and dates are stored as days, and only their format tells them
/// from plain numbers.
enum NumberFormat {
  case plain, duration
  /// `unixEpoch` is the number that stands for 1 January 1970.
  case date(unixEpoch: Double)

  /// The format of each cell style in a workbook.
  static func all(in styles: XMLTree, of workbook: XMLTree) -> [NumberFormat] {
    let startsIn1904 = ["1", "true"].contains(workbook["workbookPr"].first?.attributes["date1904"])
    let date = NumberFormat.date(unixEpoch: startsIn1904 ? 24_107 : 25_569)
    let custom = styles["numFmts", "numFmt"].map(\.attributes)
    return styles["cellXfs", "xf"].map { style in
      let id = style.attributes["numFmtId"] ?? "0"
      if let code = custom.first(where: { $0["numFmtId"] == id })?["formatCode"] { return format(code, date: date) }
      // The built-in formats have no code in the file.
      return switch Int(id) ?? 0 {
      case 20, 21, 32, 33, 45...47: .duration
      case 14...19, 22, 27...31, 34...36, 50...58: date
      default: .plain
      }
    }
  }

  private static func format(_ code: String, date: NumberFormat) -> NumberFormat {
    // Literal text, padding, colors and locales may contain any letter.
    let fields = code.lowercased().replacing(/"[^"]*"|[\\_*].|\[(?![hms]+\])[^\]]*\]|standard/, with: "")
    if fields.contains(/y|mmm|am\/pm|d\W*m|m\W*d/) { return date }
    return fields.contains(where: "dhms".contains) ? .duration : .plain
  }

  /// The number as it would be written in a CSV file.
  func text(of number: Double) -> String {
    switch self {
    case .duration where abs(number) < 1e6:
      let seconds = Int((abs(number) * 86_400).rounded())
      return (number < 0 ? "-" : "")
        + String(format: "%ld:%02ld:%02ld", seconds / 3600, seconds / 60 % 60, seconds % 60)
    case .date(let unixEpoch) where abs(number) < 1e6:
      let date = Date(timeIntervalSince1970: ((number - unixEpoch) * 86_400).rounded())
      return date.ISO8601Format().replacing(/(T00:00:00)?Z/, with: "").replacing("T", with: " ")
    default:
      // Like a spreadsheet, show 15 digits: 41.03 may be stored as 41.030000000000001, and 4101 as 4.101E3.
      return String(format: "%.15g", number)
    }
  }
}
