import Console
import Course
import Foundation
import Testing

/// The code of a recording, decoded from the records that the viewer reads.
struct PageCode {
  struct Function: Decodable {
    let name: String
    let path: String
    let line: Int
    let summary: String
    let text: String
    let comments: [Range<Int>]
    /// The `else` blocks of its guards.
    let guardBlocks: [Range<Int>]

    func texts(of ranges: [Range<Int>]) -> [String] {
      ranges.map { String(decoding: Array(text.utf16)[$0], as: UTF16.self) }
    }
  }

  /// An execution path: the ranges of a function that its calls skipped during one event.
  struct Path: Decodable {
    let function: Int
    let skipped: [Range<Int>]
    let unknown: [Range<Int>]
  }

  private struct Source: Decodable {
    let functions: [Function]
    let paths: [Path]
  }

  private struct Executed: Decodable {
    let paths: [Int]
  }

  let functions: [Function]
  /// For each event, the scenario's command that caused it, and the code that each of its functions skipped.
  private(set) var events: [(command: String, paths: [Path], skipped: [String: [String]])] = []

  init(_ listing: CodeListing) throws {
    let lines = try listing.annotatedRecording().lines
    let record = try #require(lines.first { $0.hasPrefix("{\"is\":\"source\"") })
    let source = try JSONDecoder().decode(Source.self, from: Data(record.utf8))
    functions = source.functions
    var command = ""
    for line in lines {
      if line.hasPrefix("> ") { command = String(line.dropFirst(2)) }
      guard line.hasPrefix("{\"is\":\"executed\"") else { continue }
      let paths = try JSONDecoder().decode(Executed.self, from: Data(line.utf8)).paths.map { source.paths[$0] }
      let skipped = paths.map { (functions[$0.function].name, functions[$0.function].texts(of: $0.skipped)) }
      events.append((command, paths, Dictionary(skipped, uniquingKeysWith: +)))
    }
  }
}
