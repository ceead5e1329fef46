import Console
import Course

/// A lesson that does not compile: what the compiler says, and whose files it is about.
struct BrokenBuild {
  let output: CompilerOutput
  let lesson: Lesson
  let source: CodeSource
  /// Files of the lesson that were handed out, and are not there any more.
  var missing: [String] = []
  /// The version of the course that the lesson's files were written for.
  var version = LabVersion.current
  /// How wide a line may be.
  var columns = Int.max

  /// What to print.
  var text: String {
    ([output.screenful] + ([verdict] + advice).map { $0.wrapped(to: columns) }).joined(separator: "\n\n")
  }

  private var advice: [String] {
    guard version == .current else {
      return [
        "These files were written for version 1 of the course, whose labs have other names and holes."
          + " `swift run lab reset \(lesson.number)` installs the present files and keeps yours in .replaced, from"
          + " where you can move your code into the holes."
      ]
    }
    guard !missing.isEmpty else { return [] }
    let verb = missing.count == 1 ? "is" : "are"
    return [
      "\(listed(missing)) \(verb) missing: `swift run lab start \(lesson.number)` restores the"
        + " original, `git restore` what was committed last."
    ]
  }

  private var verdict: String {
    guard source.isOwn else { return "The solution of lesson \(lesson.number) does not compile." }
    let broken = Lesson.all.first { lesson in output.files.contains { $0.hasPrefix(lesson.labFolder + "/") } }
    guard let broken else {
      return output.files.isEmpty
        ? "The code does not compile yet."
        : "The errors are in code that uses your files: names and parameters given there must stay as they are."
    }
    guard broken.number < lesson.number else { return "Your files of lesson \(broken.number) do not compile yet." }
    return "Your files of lesson \(broken.number), on which lesson \(lesson.number) builds, do not compile: see"
      + " `swift run lab test \(broken.number)`."
  }
}
