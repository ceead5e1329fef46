import Console
import Course

/// The README of a handout: some words of its own, and those sections of the course's README that are for students.
struct HandoutReadme {
  /// The README of the course.
  let course: String
  /// The last lesson whose solution students are given; 0 if they are given none.
  let through: Int

  /// The headings of the sections that students are given.
  static let sections = ["For students", "What a failure looks like", "What it looks like"]

  /// The whole text.
  var text: String {
    get throws {
      ([beginning, solutions, submission] + (try Self.sections.map(section))).joined(separator: "\n\n") + "\n"
    }
  }

  private var beginning: String {
    """
    # RaftLabs

    ```
    swift run lab        the course: its lessons, what is done, and what to do next
    swift run lab demo   a cluster and its clients, played in the terminal
    ```

    You need Swift \(Toolchain.minimumVersion) or later; the package has no dependencies. The course is tested on Linux
    with Swift \(Toolchain.pinnedVersion). macOS is untested: it needs macOS 15 or later, and either the full Xcode 26.4
    or later or a toolchain from swiftly. `lab play` needs the toolchain from swiftly.

    Here you learn the Raft consensus algorithm by building it, one layer at a time. You fill the holes in `Labs/` until
    the tests of a lesson pass; each test is a story from the paper, played in a simulated network.
    """
  }

  private var solutions: String {
    """
    ## Where to begin

    \(state)

    A later lesson's server repeats what earlier ones ask for. So it is empty, without its holes, until `lab start`
    brings it: when the earlier lessons pass, or at once with `--early`.

    Read a lesson's note in `Notes/` when its tests pass: it explains how the course solves the lesson.
    """
  }

  /// Which solutions there are, and where a student begins.
  private var state: String {
    switch through {
    case 0:
      "Begin with lesson 1. Each lesson builds on your files of those before it, so finish them in order."
    case Lesson.all.count:
      "The course's own solutions of all lessons are here, in `Sources/`."
    default:
      """
      The course's own solutions of \(range(1, through)) are here, in `Sources/`. Begin with lesson \(through + 1),
      which builds on them: `swift run lab start \(through + 1)`. The examples below are about lesson 1.
      """
    }
  }

  private func range(_ first: Int, _ last: Int) -> String {
    switch last - first {
    case 0: "lesson \(first)"
    case 1: "lessons \(first) and \(last)"
    default: "lessons \(first) to \(last)"
    }
  }

  private var submission: String {
    """
    ## How to submit

    Commit your files in `Labs/`, and push. On a Git host that runs `\(ClassroomWorkflow.path)`, every push is built,
    and every lesson with work in it is tested; the summary of the run shows your points. An unfinished lab does not
    make the run fail. Or put your work into one archive with `swift run lab submit`, and hand that in. Change nothing
    outside of `Labs/`: only your files there are graded, with the tests of the course.
    """
  }

  private func section(_ heading: String) throws -> String {
    let lines = course.lines
    guard let start = lines.firstIndex(of: "## \(heading)") else {
      throw CommandError.failed("README.md has no section \"\(heading)\", which a handout takes from it")
    }
    let end = lines[(start + 1)...].firstIndex { $0.hasPrefix("## ") } ?? lines.count
    return lines[start..<end].joined(separator: "\n").trimmed
  }
}
