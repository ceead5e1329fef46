import Console
import Course

/// The output of `lab handout` when it creates a student repository.
struct HandoutReport {
  let handout: Handout
  let folder: String
  /// The leaked solutions. If there are any, nothing was written.
  let leaks: [LeakCheck.Leak]
  let spoilers: [Spoiler]
  /// Whether the course is outside a git repository, so that private files cannot be recognized.
  var isUnversioned = false

  /// The text output.
  var text: String {
    let parts =
      leaks.isEmpty
      ? [filesSection, lessonsSection, settingsSection, leakCheckSection, nextStepsSection]
      : [leaks.map(\.message).joined(separator: "\n"), leakNotice]
    return parts.filter { !$0.isEmpty }.joined(separator: "\n\n")
  }

  private var paths: [String] { (handout.files.map(\.path) + [HandoutRecord.file]).sorted() }

  private var filesSection: String {
    let folders = Dictionary(grouping: paths.filter { $0.contains("/") }) { $0.prefix { $0 != "/" } }
    let topLevelFiles = paths.filter { !$0.contains("/") }
    let rows = folders.sorted { $0.key < $1.key }.map { "  \("\($0)/".padded(to: 16)) \(counted($1.count, "file"))" }
    return (["Created a student repository in \(folder):"] + rows + ["  \(topLevelFiles.joined(separator: ", "))"])
      .joined(separator: "\n")
  }

  private var lessonsSection: String {
    let width = 1 + (Lesson.all.map(\.title.count).max() ?? 0)
    return Lesson.all.map { lesson in
      let number = "\(lesson.number)".alignedRight(in: "\(Lesson.all.count)".count)
      let task = handout.withheld.contains(lesson) ? "assigned in \(lesson.labFolder)" : "not included"
      let state = handout.given.contains(lesson) ? "solution provided in \(lesson.sourceFolder)" : task
      return "  \(number)  \(lesson.title.padded(to: width)) \(state)"
    }.joined(separator: "\n")
  }

  private var settingsSection: String {
    let settings = handout.settings
    let lines = [
      (true, "Students see marks by your rubric. If you used --settings, pass it to `lab grade` too."),
      (settings.withholdHints, "The hints are withheld."),
      (settings.withholdNotes, "The lecture notes for the assigned labs are withheld."),
      (isUnversioned, "The course is not in git, so any files that you added to it were copied too. Check them."),
    ]
    return lines.filter(\.0).map(\.1).joined(separator: "\n")
  }

  private var leakCheckSection: String {
    guard handout.holes > 0 else { return "" }
    let found = "Searched every file for the solutions to \(counted(handout.holes, "hole")), and found no leaks."
    let remarks = spoilers.map { spoiler in
      let lessons = spoiler.lessons.map { "lesson \($0)" }.joined(separator: " and ")
      return "The starter files for lab \(spoiler.lab) contain code that students write in \(lessons)."
    }
    return ([found] + remarks).joined(separator: "\n")
  }

  private var nextStepsSection: String {
    """
    Next, preview the course as a student and commit it:
      cd \(folder)
      swift run lab
      git init -b main && git add . && git commit -m "Add the course"
    Then push it to your Git host and mark it as a template, so that each student can create a repository from it.
    """
  }

  private var leakNotice: String {
    """
    \(counted(leaks.count, "place")) would reveal part of a solution, so nothing was written.
    Reword the text at each location, or include the solution with --through.
    """
  }

  /// The JSON output.
  var document: Document {
    Document(
      folder: folder, isWritten: leaks.isEmpty, files: paths,
      lessonsWithSolution: handout.given.map(\.number), lessonsWithout: handout.withheld.map(\.number), leaks: leaks,
      spoilers: spoilers)
  }

  struct Document: Encodable {
    let folder: String
    let isWritten: Bool
    let files: [String]
    let lessonsWithSolution: [Int]
    let lessonsWithout: [Int]
    let leaks: [LeakCheck.Leak]
    let spoilers: [Spoiler]
  }
}
