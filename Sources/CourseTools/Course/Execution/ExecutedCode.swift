import Console
import Foundation

/// The code that each event of a recorded run executed. `Notes/development/recording-format.md` documents its JSON.
///
/// It holds no source text, and its positions are token indices, so a change of comments or layout leaves it valid.
package struct ExecutedCode: Codable, Equatable, Sendable {
  package struct File: Codable, Hashable, Sendable {
    /// The path relative to the checkout.
    package let path: String
    /// See `TokenizedFile.checksum`.
    let checksum: UInt32
  }

  package struct Function: Codable, Hashable, Sendable {
    /// An index into `files`.
    package let file: Int
    /// Such as `Election.observe`.
    package let name: String
    let tokens: Range<Int>
    let origin: SourceFunction.Origin
  }

  /// An execution path through a function. It combines all calls during one event.
  struct Path: Codable, Hashable, Sendable {
    /// An index into `functions`.
    let function: Int
    /// The tokens whose count was zero, counted from the function's first. `CodeMarks` interprets them.
    let skipped: [Range<Int>]
  }

  struct Event: Codable, Equatable, Sendable {
    /// The number of lines in the recording when the handler returned.
    let line: Int
    /// Indices into `paths`.
    let paths: [Int]
  }

  static let currentFormat = 1

  private(set) var format = currentFormat
  /// The checksum of the recording that the events belong to.
  let recording: UInt32
  package var files: [File] = []
  package var functions: [Function] = []
  var paths: [Path] = []
  var events: [Event] = []

  init(of recording: String) { self.recording = CRC32.of(Array(recording.utf8)) }

  /// Returns whether this describes a recording, and the files still have the code that was executed.
  package func isCurrent(for recording: String, in sources: TokenizedFiles) -> Bool {
    format == Self.currentFormat && self.recording == CRC32.of(Array(recording.utf8))
      && files.allSatisfy { sources[$0.path]?.checksum == $0.checksum } && hasValidIndices(in: sources)
  }

  private func hasValidIndices(in sources: TokenizedFiles) -> Bool {
    let areFunctionsValid = functions.allSatisfy { function in
      guard files.indices.contains(function.file), let file = sources[files[function.file].path] else { return false }
      return function.tokens.isNonemptyPart(of: file.tokens.indices)
    }
    let arePathsValid = paths.allSatisfy { path in
      functions.indices.contains(path.function)
        && path.skipped.allSatisfy { $0.isNonemptyPart(of: 0..<functions[path.function].tokens.count) }
    }
    return areFunctionsValid && arePathsValid && events.allSatisfy { $0.paths.allSatisfy(paths.indices.contains) }
  }
}

extension Range<Int> {
  fileprivate func isNonemptyPart(of other: Self) -> Bool { !isEmpty && clamped(to: other) == self }
}
