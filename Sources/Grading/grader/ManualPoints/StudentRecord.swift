/// What a grade folder remembers about a student between commands, in `class.json`.
struct StudentRecord: Codable, Equatable, Sendable {
  /// A value that is true of one attempt only.
  struct Entry: Codable, Equatable, Sendable {
    enum Kind: String, Codable, Sendable { case answers, adjustment, lateness, rosterLateness }

    let kind: Kind
    /// Points, or seconds.
    let value: Double
    /// The checksum of the roster's row that states the value. A resubmission changes the row in the next export.
    var rosterRow: UInt32?
    /// The attempt that it belongs to; nil until one is graded.
    var attempt: String?

    var isLateness: Bool { kind == .lateness || kind == .rosterLateness }
  }

  /// A name or ID, as in `manual.csv`.
  var student = ""
  var entries: [Entry] = []
  /// The marks that the import file has had or replaced, ending with the current one. Any other was given elsewhere.
  var marks: [Double] = []
}
