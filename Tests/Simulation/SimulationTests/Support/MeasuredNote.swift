import Foundation
import Testing

/// A page in `Notes` whose tables hold measurements from the simulator. Running the tests with the environment variable
/// `RAFTLABS_TELL=1` regenerates the tables.
struct MeasuredNote {
  private let url: URL

  init(_ path: String) {
    url =
      URL(fileURLWithPath: #filePath).deletingLastPathComponent().appending(path: "../../../../\(path)")
      .standardizedFileURL
  }

  /// Expects the page to contain this table. When regenerating, replaces the table that has the same header instead.
  func checkTable(header: String, rows: [String]) throws {
    let separator = "|" + String(repeating: " --- |", count: header.split(separator: "|").count)
    let table = ([header, separator] + rows).joined(separator: "\n")
    let text = try String(contentsOf: url, encoding: .utf8).replacing("\r\n", with: "\n")
    if ProcessInfo.processInfo.environment["RAFTLABS_TELL"] == "1", let start = text.range(of: header) {
      let end = text.range(of: "\n\n", range: start.lowerBound..<text.endIndex)?.lowerBound ?? text.endIndex
      try text.replacingCharacters(in: start.lowerBound..<end, with: table)
        .write(to: url, atomically: true, encoding: .utf8)
    } else {
      #expect(
        text.contains(table),
        "Expected \(url.lastPathComponent) to contain this table. Regenerate it with RAFTLABS_TELL=1.\n\(table)")
    }
  }
}

extension Duration {
  /// The duration as text with one decimal place, such as "2.5 ms".
  var inMilliseconds: String {
    let tenths = (components.seconds * 10_000) + components.attoseconds / 100_000_000_000_000
    return "\(tenths / 10).\(tenths % 10) ms"
  }
}
