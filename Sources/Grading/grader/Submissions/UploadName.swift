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
      let (_, prefix, account, student, date, fileName) = brightspace.output
      attempt = Attempt(
        student: String(student), account: String(account),
        number: BrightspaceDate(date)?.number ?? 0, origin: .brightspace)
      upload = String(prefix)
      file = String(fileName ?? "")
    } else if let moodle = name.wholeMatch(of: /(([^_]+)(?:_(\d+))?_assignsubmission_(file|onlinetext))(?:_(.*))?/) {
      let (_, prefix, student, account, kind, fileName) = moodle.output
      // Online text counts as an earlier attempt than the files. The default group has no number.
      attempt = Attempt(
        student: String(student), account: account.map(String.init), number: kind == "onlinetext" ? -1 : 0)
      upload = String(prefix)
      file = String(fileName ?? "")
    } else if let anonymous = name.wholeMatch(of: /((LATE_)?(anon_[A-Za-z0-9]{5}))_(\d{3,})_(.+)/) {
      let (_, prefix, lateMarker, student, fileID, fileName) = anonymous.output
      attempt = Attempt(student: String(student), isLate: lateMarker != nil, number: Int(fileID) ?? 0)
      upload = String(prefix)
      file = String(fileName)
    } else if let canvas = name.wholeMatch(of: Self.canvas), !canvas.6.starts(with: /attempt_\d{4}(-\d\d){5}/) {
      let (_, prefix, student, lateMarker, account, fileID, fileName) = canvas.output
      // A later file has a higher number. A text entry or a link has none, and counts as the earliest attempt.
      attempt = Attempt(
        student: String(student), account: String(account), isLate: lateMarker != nil,
        number: fileID.flatMap { Int($0) } ?? 1)
      upload = String(prefix)
      file = String(fileName)
    } else if let blackboard = name.wholeMatch(of: /((.+?_.+?)_attempt_(\d{4}-[-\d]+))(?:[_.](.*))?/)
      ?? name.wholeMatch(of: /((.+?_.+?)_attempt_([-\d]+))(?:[_.](.*))?/)
    {
      let (_, prefix, stem, date, fileName) = blackboard.output
      // One name does not show where the username starts. `BlackboardNames` corrects this reading.
      attempt = Attempt(
        student: String(stem.split(separator: "_").last ?? ""),
        number: Int(date.replacing("-", with: "")) ?? 0)
      upload = String(prefix)
      file = String(fileName ?? "")
    } else if let autolab = name.wholeMatch(of: /(([^@\s]+@[^@\s_]+)_(\d+))_(.+)/) {
      let (_, prefix, email, version, fileName) = autolab.output
      attempt = Attempt(student: String(email), number: Int(version) ?? 0)
      upload = String(prefix)
      file = String(fileName)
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
