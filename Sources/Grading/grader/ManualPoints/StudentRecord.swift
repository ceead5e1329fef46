/// What a grade folder remembers about a student between commands, in `class.json`.
struct StudentRecord: Codable, Equatable, Sendable {
  /// A value that is true of one attempt only.
  struct Entry: Codable, Equatable, Sendable {
    enum Kind: String, Codable, Sendable { case answers, adjustment, lateness, rosterLateness }

    let kind: Kind
    /// Points, or seconds.
    let value: Double
    /// The ID or the time of the submission whose lateness the roster states.
    var submission: String?
    /// Nil while an attempt awaits grading, in which case the entry is not stored.
    var attempt: String?

    var isLateness: Bool { kind == .lateness || kind == .rosterLateness }
  }

  /// A name or ID, as in `manual.csv`.
  var student = ""
  /// Every value that was entered, so that restoring an old file or row does not confirm it.
  var entries: [Entry] = []
  /// The date of the download that the attempt was last found in.
  var downloaded: Int?
  /// The marks that the import file has had or replaced, ending with the current one. Any other was given elsewhere.
  var marks: [Double] = []
}
