/// The name that a learning system gives to an uploaded file, or to a folder of such files.
///
/// It ends with the student's own file name, which may imitate the name of another student's upload. So the earliest
/// possible reading counts.
struct UploadName {
  let attempt: Attempt
  /// The prefix shared by all files that were uploaded together.
  let upload: String
  /// The student's own name for the file; empty for a folder.
  let file: String

  /// Nil if no learning system gives such a name.
  init?(_ name: String) {
    if let brightspace = name.wholeMatch(of: Self.brightspace) {
      attempt = Attempt(
        student: String(brightspace.3), account: String(brightspace.2),
        number: BrightspaceDate(brightspace.4)?.number ?? 0, origin: .brightspace)
      upload = String(brightspace.1)
      file = String(brightspace.5 ?? "")
    } else if let moodle = name.wholeMatch(of: /(([^_]+)(?:_(\d+))?_assignsubmission_(file|onlinetext))(?:_(.*))?/) {
      // Online text counts as an earlier attempt than the files. The default group has no number.
      attempt = Attempt(
        student: String(moodle.2), account: moodle.3.map(String.init), number: moodle.4 == "onlinetext" ? -1 : 0)
      upload = String(moodle.1)
      file = String(moodle.5 ?? "")
    } else if let anonymous = name.wholeMatch(of: /((LATE_)?(anon_[A-Za-z0-9]{5}))_(\d{3,})_(.+)/) {
      attempt = Attempt(student: String(anonymous.3), isLate: anonymous.2 != nil, number: Int(anonymous.4) ?? 0)
      upload = String(anonymous.1)
      file = String(anonymous.5)
    } else if let canvas = name.wholeMatch(of: Self.canvas), !canvas.6.starts(with: /attempt_\d{4}(-\d\d){5}/) {
      // A later file has a higher number. A text entry or a link has none, and counts as the earliest attempt.
      attempt = Attempt(
        student: String(canvas.2), account: String(canvas.4), isLate: canvas.3 != nil,
        number: canvas.5.flatMap { Int($0) } ?? 1)
      upload = String(canvas.1)
      file = String(canvas.6)
    } else if let blackboard = name.wholeMatch(of: /((.+?_.+?)_attempt_(\d{4}-[-\d]+))(?:[_.](.*))?/)
      ?? name.wholeMatch(of: /((.+?_.+?)_attempt_([-\d]+))(?:[_.](.*))?/)
    {
      // One name does not show where the username starts. `BlackboardNames` corrects this reading.
      attempt = Attempt(
        student: String(blackboard.2.split(separator: "_").last ?? ""),
        number: Int(blackboard.3.replacing("-", with: "")) ?? 0)
      upload = String(blackboard.1)
      file = String(blackboard.4 ?? "")
    } else if let autolab = name.wholeMatch(of: /(([^@\s]+@[^@\s_]+)_(\d+))_(.+)/) {
      attempt = Attempt(student: String(autolab.2), number: Int(autolab.3) ?? 0)
      upload = String(autolab.1)
      file = String(autolab.4)
    } else if name.wholeMatch(of: /submission_\d+/) != nil {
      // A folder of a Gradescope export.
      attempt = Attempt(student: name)
      upload = name
      file = ""
    } else {
      return nil
    }
  }

  /// Whether nobody would choose such a name by accident, unlike `cs_101_2026_lab` or `submission_1`.
  var isDistinctive: Bool { attempt.system != .canvas && !upload.hasPrefix("submission_") }

  /// User ID, assignment ID, name, date and, unless it is a folder, file name.
  private static var brightspace: Regex<(Substring, Substring, Substring, Substring, Substring, Substring?)> {
    /((\d+)-\d+ - (.+?) ?- ((?:(?!- ).)*\b20\d\d\b(?:(?!- ).)*\d\d.*?))(?: - (.+))?/.wordBoundaryKind(.simple)
  }

  /// Name, late marker, user ID, file ID and file name. Canvas keeps the underscores of a name such as `team_1`, but
  /// never leaves a number between two of them. `gradebook_` starts the name of a Blackboard download.
  private static var canvas: Regex<(Substring, Substring, Substring, Substring?, Substring, Substring?, Substring)> {
    #/
    ( (?!gradebook_) ( [^_]+ | [^\W_]+ (?: _ (?!\d+_|LATE_) [^\W_]+ )* (?: _\d{1,2} )? ) (_LATE)? _ (\d{3,}) )
    _ (?: (\d{3,}) _ | (?= (?:text|link) \.html $) ) (.+)
    /#
  }

  /// Whether a student's name is one that Canvas makes up for anonymous grading.
  static func isAnonymous(_ name: String) -> Bool { name.contains(/^(LATE_)?anon_[A-Za-z0-9]{5}(_|$)/) }
}
