import Simulator

/// A one-line description of a notable event.
struct Note: Hashable, Sendable {
  /// The subject of a note.
  enum Kind: String, Hashable, Sendable {
    /// A scene begins.
    case scene
    /// A server changes its role.
    case role
    /// A server crashes or starts, or the network changes.
    case fault
    /// Logs are compacted, or entries are overwritten.
    case log
    /// The membership changes.
    case change
    /// A call was slow, or its outcome is unknown.
    case call
  }

  let time: Instant
  let kind: Kind
  let text: String
}

/// A line of `--format json` output: a note or the verdict.
struct NoteDocument: Encodable {
  /// The kind of the note, or `verdict`.
  let kind: String
  /// The simulated time, in milliseconds.
  let milliseconds: Double
  let text: String
  /// Whether all checks passed. Present only in the verdict.
  var isGood: Bool?
}

extension NoteDocument {
  init(_ note: Note) {
    self.init(kind: note.kind.rawValue, milliseconds: note.time.milliseconds, text: note.text)
  }
}

extension Instant {
  /// The time since the start of the run, in milliseconds.
  var milliseconds: Double { duration(since: .start) / .milliseconds(1) }
}
