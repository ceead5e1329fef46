import Simulator

/// A line about a notable event.
struct Note: Hashable, Sendable {
  /// What a note is about.
  enum Kind: String, Hashable, Sendable {
    /// A scene begins.
    case scene
    /// A server has another role.
    case role
    /// A server crashes or starts, or the network changes.
    case fault
    /// Logs are compacted, or entries are overwritten.
    case log
    /// The membership changes.
    case change
    /// A call took long, or its outcome is not known.
    case call
  }

  let time: Instant
  let kind: Kind
  let text: String
}

/// A line for a program: a note, or the verdict.
struct NoteDocument: Encodable {
  /// The kind of the note, or `verdict`.
  let kind: String
  /// When, in milliseconds of simulated time.
  let milliseconds: Double
  let text: String
  /// Whether all was well; only in the verdict.
  var isGood: Bool?
}

extension NoteDocument {
  init(_ note: Note) {
    self.init(kind: note.kind.rawValue, milliseconds: note.time.milliseconds, text: note.text)
  }
}

extension Instant {
  /// The time since the beginning, in milliseconds.
  var milliseconds: Double { duration(since: .start) / .milliseconds(1) }
}
