import Foundation
import Testing

/// A document whose tables come from the simulator. `RAFTLABS_TELL=1` regenerates them.
struct MeasuredNote {
  private let url: URL

  init(_ path: String) {
    url =
      URL(fileURLWithPath: #filePath).deletingLastPathComponent().appending(path: "../../../../\(path)")
      .standardizedFileURL
  }

  /// Compares a table with the one in the note that has the same header, or replaces that one.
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
  var inMilliseconds: String {
    let tenths = (components.seconds * 10_000) + components.attoseconds / 100_000_000_000_000
    return "\(tenths / 10).\(tenths % 10) ms"
  }
}
