import Console
import Course

/// What `lab start` prints about a lesson.
struct StartSummary {
  let lesson: Lesson
  var form = Form.guided
  /// The folder with the previous form's files, if the form was switched.
  var stashFolder: String?
  /// The server that was copied from another lab, if any.
  var carried: CarryOver?
  /// The files in the state in which the command found them. Missing files have since been created.
  let files: [LessonFiles.File]
  let open: [OpenHole]
  /// The open holes in the earlier lessons that this one depends on.
  var prerequisiteHoles: [OpenHole] = []
  let hasHandout: Bool
  var hasHints = true
  /// Whether editors have been switched to this lab.
  var isEditing = false
  /// The next step; nil if the lesson is done.
  let next: String?

  /// The text output.
  func text(on terminal: Terminal) -> String {
    let form = form == .open ? ", in open form" : ""
    let title = terminal.styled("Lesson \(lesson.number): \(lesson.title.lowercased())\(form)", .bold)
    let next = (prerequisiteStep ?? next ?? "this lesson is complete").wrapped(after: "Next: ")
    let work = carried?.text(for: lesson) ?? (self.form == .open ? openFormInstructions : holeSummary)
    let parts = [title + "\n" + lesson.teaches, fileTable, reading, work, otherFormTip, editorTip, watchTip, next]
    return parts.joined(separator: "\n\n").reflowed(to: terminal.reportColumns)
  }

  private var fileTable: String {
    let labels: [LessonFiles.State: String] = [
      .missing: "created    ", .untouched: "untouched  ", .yours: "yours      ",
    ]
    let hasWork = files.contains { $0.state == .yours }
    // Without the original, there is no way to tell whether the student has changed a file.
    let rows = files.map { file in
      if let carried, file.path.hasPrefix(lesson.openFolder) {
        return "  \(carried.files.contains(file.path) ? "carried" : "created")    \(file.path)"
      }
      return "  \(file.text == nil ? "kept       " : labels[file.state] ?? "")\(file.path)"
    }
    let kept = stashFolder.map {
      "Your files for the other form are saved in \($0), and will be restored if you switch back.".wrapped()
    }
    let remark = kept ?? (hasWork ? "Your own files were not changed." : nil)
    return ([rows.joined(separator: "\n")] + [remark].compactMap(\.self)).joined(separator: "\n\n")
  }

  private var reading: String {
    let part = form == .open ? " (skip the instructions about holes, which are for the guided form)" : ""
    let handout = hasHandout ? [(lesson.handout + part).wrapped(after: "  - ")] : []
    let text = "\(lesson.publication.title) (\(lesson.publication.url)): \(lesson.reading)"
    return (["Read first:"] + handout + [text.wrapped(after: "  - ")]).joined(separator: "\n")
  }

  /// Offers the form that is not active.
  private var otherFormTip: String {
    let (alternative, option) =
      form == .open ? ("fill holes in a given design", "--guided") : ("design the server yourself", "--open")
    return "To \(alternative) instead, for the same points, run `swift run lab start \(lesson.number) \(option)`."
      .wrapped()
  }

  private var watchTip: String {
    "To rerun the tests whenever you save a file, run `swift run lab watch \(lesson.number)`."
  }

  private var editorTip: String {
    guard !isEditing else { return "Your editor and `swift test` now use this lab." }
    return "For code completion and tests in VS Code or Xcode, run `swift run lab edit \(lesson.number)`.".wrapped()
  }

  /// The instructions for the open form.
  private var openFormInstructions: String {
    let files = files.map(\.path).filter { $0.hasPrefix(lesson.openFolder) }
    return """
      In the open form, you design the server yourself. The tests call only the API declared in \(listed(files)), \
      where comments specify each function and list what is required beyond the paper. The message and effect types \
      are in \(Layout.folder(of: "Vocabulary")). You can add any types and files that you need.
      """.wrapped()
  }

  /// The next step if an earlier lesson that this one depends on has open holes; nil otherwise.
  private var prerequisiteStep: String? {
    guard let first = prerequisiteHoles.first, let number = first.number.split(separator: ".").first else { return nil }
    let count = prerequisiteHoles.count { $0.number.hasPrefix("\(number).") }
    let verb = count == 1 ? "is" : "are"
    return """
      this lesson depends on your code for lesson \(number), where \(counted(count, "hole")) \(verb) still open. \
      Fill hole \(first.number) (\(first.location)) first, then run `swift run lab test \(number)`
      """
  }

  /// The number of open holes in each file.
  private var holeSummary: String {
    guard let first = open.first else { return "All holes are filled." }
    let verb = open.count == 1 ? "is" : "are"
    let counts = holesByFile.map { "\($0.count) in \($0.file)" }.joined(separator: ", ")
    let help = hasHints ? "For a hint, run `swift run lab hint \(first.number)`." : ""
    return "\(counted(open.count, "hole")) \(verb) open: \(counts). \(help)".wrapped()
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
  /// The JSON output.
  var document: Document {
    Document(
      lesson: lesson.number, form: form, title: lesson.title, teaches: lesson.teaches, reading: lesson.reading,
      handout: hasHandout ? lesson.handout : nil,
      files: files.map { Document.File(path: $0.path, state: $0.state == .missing ? "made" : $0.state.rawValue) },
      openHoles: open.map { Document.Hole(hole: $0.number, file: $0.file, line: $0.line) },
      next: prerequisiteStep ?? next,
      carried: carried)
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
    let carried: CarryOver?
  }
}
