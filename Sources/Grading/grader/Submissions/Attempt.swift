/// Identifies a submission's author and which of their attempts it is. Learning systems encode both in file names. Any
/// other file name is treated as the student's name.
struct Attempt: Codable, Hashable {
  var student: String
  /// The student's number in the learning system.
  var account: String?
  /// Whether the learning system marks it as late.
  var isLate = false
  /// The number that the learning system gives it: a later one has a higher number.
  var number = 0
  /// When its file was last changed, in seconds since 1970.
  var changed = 0
  /// The learning system, if the other fields do not imply it.
  var origin: System?
  /// When the command that first graded these contents started, in seconds since 1970. Nil before version 5, and in
  /// shards, which start in no meaningful order.
  var received: Int?
  /// True if another folder had a submission with the same name, which may be another student's.
  var hasNamesake: Bool?

  /// The learning systems that put an account number into their file names.
  enum System: String, Codable { case canvas, moodle, brightspace }

  /// Canvas numbers its files, and Moodle does not.
  var system: System? {
    if let origin { return origin }
    guard account != nil else { return nil }
    return number > 0 ? .canvas : .moodle
  }

  /// Whether `student` is a username from Blackboard or Autolab, in which every character is significant.
  var hasUsername: Bool { account == nil && number > 0 }

  /// Whether this was submitted before another attempt. If neither is before the other, their order is unknown.
  ///
  /// Numbers and file dates are comparable only within one source. Otherwise, the order of the commands decides.
  func isBefore(_ other: Attempt) -> Bool {
    if hasSource(of: other), (number, changed) != (other.number, other.changed) {
      return (number, changed) < (other.number, other.changed)
    }
    guard received == other.received else { return (received ?? 0) < (other.received ?? 0) }
    // The date of a file from a learning system is only that of its download.
    return [self, other].allSatisfy { $0.account == nil && $0.number == 0 } && changed < other.changed
  }

  /// Whether the numbers of two attempts come from one sequence. Teammates share one, except in Autolab, which counts
  /// the attempts of each email address.
  func hasSource(of other: Attempt) -> Bool {
    guard system == other.system, hasUsername == other.hasUsername else { return false }
    return hasAuthor(of: other) || min(number, other.number) > 0 && !student.contains("@")
  }

  /// Whether two attempts belong to the same student.
  func hasAuthor(of other: Attempt) -> Bool { student == other.student && account == other.account }
}

extension Attempt {
  /// Reads the name of a submission.
  init(named name: String) { self = UploadName(name)?.attempt ?? Attempt(student: name) }

  /// The same file, attributed to the author in another name.
  func renamed(_ name: String) -> Attempt {
    var attempt = Attempt(named: name)
    attempt.changed = changed
    attempt.received = received
    attempt.hasNamesake = hasNamesake
    return attempt
  }
}
