import Console
import Foundation

/// The source of the functions that a run executed, as the viewer's code pane needs it. See `Viewer/code/pane.js`.
///
/// Ranges are in UTF-16 code units from the start of a function's text, which is how JavaScript indexes a string.
package struct CodeListing {
  package struct Function: Encodable {
    package let name: String
    /// The file's path relative to the checkout, and the 1-based line on which the function starts.
    package let path: String
    package let line: Int
    /// Where a website shows the function.
    package var address: String?
    let origin: SourceFunction.Origin
    /// The first paragraph of its doc comment.
    let summary: String
    let text: String
    let keywords: [Range<Int>]
    let comments: [Range<Int>]
    /// The `else` block of each `guard`.
    let guardBlocks: [Range<Int>]
  }

  private struct Path: Encodable {
    let function: Int
    let skipped: [Range<Int>]
    /// The number of events that took this path.
    let count: Int
  }

  private struct Record: Encodable {
    let functions: [Function]
    let paths: [Path]
    let warning: String?
  }

  package var functions: [Function] = []
  /// If set, the page hides the code behind this warning until the reader asks for it.
  package var warning: String?
  private var paths: [Path] = []
  private let events: [ExecutedCode.Event]
  private let recording: String

  /// Returns nil unless the code belongs to the recording and to the checkout's files as they are now.
  package init?(_ code: ExecutedCode, of recording: String, in sources: TokenizedFiles) {
    guard code.isCurrent(for: recording, in: sources) else { return nil }
    self.recording = recording
    events = code.events
    let excerpts = code.functions.compactMap { function in
      sources[code.files[function.file].path].map { FunctionText(function.tokens, in: $0) }
    }
    functions = zip(code.functions, excerpts).map { function, excerpt in
      Function(
        name: function.name, path: code.files[function.file].path, line: excerpt.line, origin: function.origin,
        summary: excerpt.summary, text: String(excerpt.text), keywords: excerpt.keywords,
        comments: excerpt.comments, guardBlocks: excerpt.guardBlocks)
    }
    var counts = Array(repeating: 0, count: code.paths.count)
    for path in events.lazy.flatMap(\.paths) { counts[path] += 1 }
    paths = zip(code.paths, counts).map { path, count in
      Path(function: path.function, skipped: path.skipped.map(excerpts[path.function].range(ofTokens:)), count: count)
    }
  }

  /// Returns the recording with a `source` record after its header, and an `executed` record after each handler.
  package func annotatedRecording() throws -> String {
    let fields = try Record(functions: functions, paths: paths, warning: warning).jsonLine().escapedForScript
    let source = "{\"is\":\"source\"," + fields.dropFirst()
    let executed = Dictionary(grouping: events, by: \.line)
    var lines: [Substring] = []
    for (index, line) in recording.lines.enumerated() {
      lines.append(line)
      if line.hasPrefix("{\"is\":\"run\"") { lines.append(source[...]) }
      lines += executed[index + 1, default: []].map { "{\"is\":\"executed\",\"paths\":\($0.paths)}" }
    }
    return lines.joined(separator: "\n") + "\n"
  }
}
