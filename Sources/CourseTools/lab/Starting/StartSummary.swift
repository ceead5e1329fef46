import Console
import Course

/// What `lab start` prints about a lesson.
struct StartSummary {
  let lesson: Lesson
  var form = Form.guided
  /// Where the files of the other form are, if the form was changed.
  var shelf: String?
  /// The files as they were found. Those that were missing have been made.
  let files: [LessonFiles.File]
  let open: [OpenHole]
  /// The holes that are open in the student's own lessons on which this one builds.
  var below: [OpenHole] = []
  let hasHandout: Bool
  /// The one thing to do; nil if the lesson is done.
  let next: String?

  /// The words for a person.
  func text(on terminal: Terminal) -> String {
    let form = form == .open ? ", in open form" : ""
    let title = terminal.paint("Lesson \(lesson.number): \(lesson.title.lowercased())\(form)", .bold)
    let next = (foundation ?? next ?? "nothing is left to do in this lesson").wrapped(after: "Next: ")
    let work = self.form == .open ? design : holes
    let parts = [title + "\n" + lesson.teaches, fileTable, reading, work, next]
    return parts.joined(separator: "\n\n").reflowed(to: terminal.reportColumns)
  }

  private var fileTable: String {
    let words: [LessonFiles.State: String] = [
      .missing: "made       ", .untouched: "untouched  ", .yours: "yours      ",
    ]
    let hasWork = files.contains { $0.state == .yours }
    // Without its first text it is unknown whether the student has changed a file.
    let rows = files.map { "  \($0.text == nil ? "kept       " : words[$0.state] ?? "")\($0.path)" }
    let kept = shelf.map { "The files of the other form are in \($0), and come back with it.".wrapped() }
    let remark = kept ?? (hasWork ? "Your own files were not changed." : nil)
    return ([rows.joined(separator: "\n")] + [remark].compactMap(\.self)).joined(separator: "\n\n")
  }

  private var reading: String {
    let part = form == .open ? "; what it says about holes, and the files they are in, is for the guided form" : ""
    let handout = hasHandout ? [(lesson.handout + part).wrapped(after: "  - ")] : []
    let text = "\(lesson.text.title) (\(lesson.text.address)): \(lesson.reading)"
    return (["Read first:"] + handout + [text.wrapped(after: "  - ")]).joined(separator: "\n")
  }

  /// What a server of the student's own design is asked for.
  private var design: String {
    let files = files.map(\.path).filter { $0.hasPrefix(lesson.openFolder) }
    return """
      The server is yours to design. The tests call what is declared in \(listed(files)), and nothing else: \
      the comments there say what each function must do. \(Layout.folder(of: "Vocabulary")) has the messages and \
      the effects. Add types and files as you like.
      """.wrapped()
  }

  /// What to do first where the lesson builds on holes; nil if it does not.
  private var foundation: String? {
    guard let first = below.first, let number = first.number.split(separator: ".").first else { return nil }
    let count = below.count { $0.number.hasPrefix("\(number).") }
    let are = count == 1 ? "is" : "are"
    return """
      this lesson builds on your lesson \(number), where \(counted(count, "hole")) \(are) open: fill hole \
      \(first.number) first, \(first.place), then `swift run lab test \(number)`
      """
  }

  /// How many holes there are to fill, and where.
  private var holes: String {
    guard let first = open.first else { return "No hole is open." }
    let are = open.count == 1 ? "is" : "are"
    let places = holesByFile.map { "\($0.count) in \($0.file)" }.joined(separator: ", ")
    let help = "Help with the first: `swift run lab hint \(first.number)`"
    return "\(counted(open.count, "hole")) \(are) open: \(places). \(help)".wrapped()
  }

  /// The files with holes, in the order of the holes.
  private var holesByFile: [(file: String, count: Int)] {
    var files: [String] = []
    for hole in open where !files.contains(hole.file) { files.append(hole.file) }
    return files.map { file in
      (String(file.dropFirst(lesson.labFolder.count + 1)), open.count { $0.file == file })
    }
  }
}

extension StartSummary {
  /// The same for a program.
  var document: Document {
    Document(
      lesson: lesson.number, form: form, title: lesson.title, teaches: lesson.teaches, reading: lesson.reading,
      handout: hasHandout ? lesson.handout : nil,
      files: files.map { Document.File(path: $0.path, state: $0.state == .missing ? "made" : $0.state.rawValue) },
      openHoles: open.map { Document.Hole(hole: $0.number, file: $0.file, line: $0.line) }, next: foundation ?? next)
  }

  struct Document: Encodable {
    struct File: Encodable {
      let path: String
      /// `made`, `untouched`, or `yours`.
      let state: String
    }

    struct Hole: Encodable {
      let hole: String
      let file: String
      let line: Int
    }

    let lesson: Int
    let form: Form
    let title: String
    let teaches: String
    let reading: String
    let handout: String?
    let files: [File]
    let openHoles: [Hole]
    let next: String?
  }
}
