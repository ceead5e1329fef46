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
    /// The code that may or may not have run.
    let unknown: [Range<Int>]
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
    paths = code.paths.map { path in
      let excerpt = excerpts[path.function]
      let marks = CodeMarks(for: excerpt.flow, skipped: path.skipped)
      return Path(
        function: path.function, skipped: marks.ranges(marked: .skipped).map(excerpt.range),
        unknown: marks.ranges(marked: .unknown).map(excerpt.range))
    }
  }

  /// Returns the number of different paths that the events took through one of `functions`.
  package func pathCount(ofFunction index: Int) -> Int { paths.count { $0.function == index } }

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
