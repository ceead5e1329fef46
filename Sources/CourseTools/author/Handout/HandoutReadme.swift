import Console
import Course

/// The README of a student repository.
struct HandoutReadme {
  let selection: LabSelection
  var settings = CourseSettings()

  var text: String {
    """
    # RaftLabs

    In this course you build the Raft consensus algorithm in Swift, one layer at a time. Each lab in `Labs/` has *holes*:
    missing function bodies that you fill in until the tests pass. The tests run your servers in a simulated network.
    You can instead design each server yourself, for the same points: add `--open` to `lab start`.

    ```
    swift run lab        # show your progress and the next step
    swift run lab demo   # watch a simulated cluster in the terminal
    swift run lab book   # generate the course's website, which starts with an animated tour of Raft
    ```

    You need Swift \(Toolchain.minimumVersion) or later, and nothing else. The course is tested and graded on Linux \
    with Swift \(Toolchain.pinnedVersion).
    macOS is untested. On macOS 26.2 or later, install the full Xcode 26.4 or later and use its Swift. On macOS 15.6 to
    26.1, install Xcode 26.3, and then run `swiftly install --use \(Toolchain.pinnedVersion)`. `lab play` needs a \
    toolchain from swiftly that is no older than Xcode's.

    ## Where to start

    \(startingPoint)

    If you are new to Raft, read [Foundations](Notes/foundations.md) first.
    [Working on the labs](Notes/guides/students.md) explains the commands, how to read a failure, and how to debug.\
    \(withheldNote)

    A later lab's server would give away the answers to earlier labs, so it starts as an empty placeholder. `lab start`
    installs it once the earlier labs pass, or immediately with `--early`.

    ## How to submit

    Run `swift run lab test` for each lab, and then `swift run lab submit`. Hand in the archive that it creates, unless
    your instructor collects repositories. In that case, commit your files in `Labs/` and push them.

    If the repository has `\(ClassroomWorkflow.path)`, GitHub tests the labs that a push changes, and the run's
    summary shows your points. A newer push cancels the run; start it manually to test all of your labs. Each run takes
    minutes from a limited budget, so test on your own machine first.

    Only your files in `Labs/` are graded, using the course's own tests. Don't edit files outside that folder.
    Write your answers to a lab's questions in its `answers.md`. `lab test` shows [your mark](Notes/reference/marks.md).

    Keep your repository private, and don't publish your solutions: other students will take this course too.

    """
  }

  private var withheldNote: String {
    let parts = (settings.withholdHints ? ["hints"] : []) + (settings.withholdNotes ? ["lecture notes"] : [])
    return parts.isEmpty ? "" : "\nYour instructor has withheld the \(listed(parts)) that the guides mention."
  }

  private var startingPoint: String {
    guard let first = selection.assigned.first else {
      return "The reference solutions for all lessons are in `Sources/`."
    }
    let given = selection.solutions
    let solutions = given.isEmpty ? [] : ["The reference solutions for \(given.phrase) are in `Sources/`."]
    let start =
      "Start with lesson \(first.number): `swift run lab start \(first.number)`. Finish the labs in order."
      + " `swift run lab watch \(first.number)` tests your code whenever you save a file."
    let optionalLabs = selection.assigned.filter(\.isOptional).map { lesson in
      let optional = lesson.isOptional(among: selection.lessons) && lesson != first ? " is optional, and" : ""
      return "Lab \(lesson.number)\(optional) builds on \(lesson.prerequisites.phrase)."
    }
    return (solutions + [start] + optionalLabs).joined(separator: "\n")
  }
}
