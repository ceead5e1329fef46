import Console
import Course

/// The README of a student repository.
struct HandoutReadme {
  /// The last lesson whose solution students receive, or 0 if they receive none.
  let through: Int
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

    You need Swift \(Toolchain.minimumVersion) or later, and nothing else. The course is tested on Linux with Swift \
    \(Toolchain.pinnedVersion).
    macOS is untested: it needs macOS 15 or later, and either the full Xcode 26.4 or later or a toolchain from swiftly.
    On macOS, `lab play` needs the toolchain from swiftly.

    ## Where to start

    \(startingPoint)

    [Working on the labs](Notes/guides/students.md) explains the commands, how to read a failure, and how to debug.\
    \(withheld)

    A later lab's server would give away the answers to earlier labs, so it starts as an empty placeholder. `lab start`
    installs it once the earlier labs pass, or immediately with `--early`.

    ## How to submit

    Commit your files in `Labs/` and push them. If your Git host runs `\(ClassroomWorkflow.path)`, each push
    tests every lab that you have worked on, and the run's summary shows your points. An unfinished lab does not fail the
    run. Alternatively, run `swift run lab submit` and hand in the archive.

    Only your files in `Labs/` are graded, using the course's own tests. Don't edit files outside that folder.
    Write your answers to a lab's questions in its `answers.md`.\(settings.rubric == nil ? "" : Self.marks)

    Keep your repository private, and don't publish your solutions: other students will take this course too.

    """
  }

  private static let marks = " `lab test` shows [your mark](Notes/reference/marks.md)."

  private var withheld: String {
    let parts = (settings.withholdHints ? ["hints"] : []) + (settings.withholdNotes ? ["lecture notes"] : [])
    return parts.isEmpty ? "" : "\nYour instructor has withheld the \(listed(parts)) that the guides mention."
  }

  private var startingPoint: String {
    switch through {
    case 0:
      """
      Start with lesson 1: `swift run lab start 1`. Each lab builds on your earlier ones, so finish them in order. The
      exception is lab 9, an elective that needs only labs 1 to 3.
      """
    case Lesson.all.count:
      "The reference solutions for all lessons are in `Sources/`."
    default:
      """
      The reference solutions for \(solvedLessons) are in `Sources/`. Start with lesson \(through + 1), which builds on
      them: `swift run lab start \(through + 1)`.
      """
    }
  }

  private var solvedLessons: String {
    switch through {
    case 1: "lesson 1"
    case 2: "lessons 1 and 2"
    default: "lessons 1 to \(through)"
    }
  }
}
