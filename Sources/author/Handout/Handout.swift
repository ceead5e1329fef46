import Course

/// The repository that students are given: all its files, before any of them is written.
struct Handout: Equatable {
  /// A file, by its path in the repository.
  struct File: Equatable {
    let path: String
    let text: String
  }

  /// The last lesson whose solution students are given; 0 if they are given none.
  let through: Int
  /// The last lesson that is in it. The others are to come.
  let last: Int
  /// The files, in the order of their paths.
  let files: [File]

  /// Makes a handout of the course.
  init(of course: Checkout, through: Int, last: Int = Lesson.all.count) throws {
    let cuts = try Lesson.all.prefix(last).flatMap { lesson in
      try LabFiles(lesson: lesson, checkout: course).cuts().flatMap { path, text in
        lesson.number > through + 1 ? Self.hiding(path, text, of: lesson, in: course) : [File(path: path, text: text)]
      }
    }
    let contents = Contents(through: through, last: last)
    let copies = try course.ownFiles().filter(contents.keep).map {
      File(
        path: $0, text: $0 == Self.package ? Self.package(for: last, try course.text(of: $0)) : try course.text(of: $0))
    }
    let readme = HandoutReadme(course: try course.text(of: "README.md"), through: through)
    let own = [
      File(path: "README.md", text: try readme.text),
      File(path: ClassroomWorkflow.path, text: ClassroomWorkflow.text),
    ]
    (self.through, self.last) = (through, last)
    files = (cuts + copies + own).sorted { $0.path < $1.path }
  }

  /// A file of a lesson that students begin after others. Its server repeats what these ask for, and is hidden until
  /// then.
  private static func hiding(_ path: String, _ text: String, of lesson: Lesson, in course: Checkout) -> [File] {
    guard let empty = course.emptyPage(path, of: lesson) else { return [File(path: path, text: text)] }
    return [File(path: path, text: empty), File(lesson.hidden(path, text))]
  }

  static let package = "Package.swift"

  /// The package, which says how many lessons there are. Swift notices new ones only when this text is another one.
  static func package(for last: Int, _ text: String) -> String {
    text.replacing(/let lessons = 1\.\.\.\d+/, with: "let lessons = 1...\(last)")
  }

  /// The lessons whose solutions students are given.
  var given: [Lesson] { Lesson.all.filter { $0.number <= through } }

  /// The lessons that students solve themselves.
  var withheld: [Lesson] { Lesson.all.filter { $0.number > through && $0.number <= last } }

  /// The student's files.
  var labs: [File] { files.filter { $0.path.hasPrefix("Labs/") && $0.path.hasSuffix(".swift") } }

  /// How many holes students are to fill.
  var holes: Int {
    labs.filter { file in withheld.contains { file.path.hasPrefix($0.labFolder + "/") } }
      .reduce(0) { $0 + OpenHole.holes(in: $1.text, of: $1.path).count }
  }
}

extension Handout.File {
  init(_ file: (path: String, text: String)) { self.init(path: file.path, text: file.text) }
}

extension Lesson {
  /// Whether a file of the course is about this lesson alone.
  fileprivate func owns(_ path: String) -> Bool {
    [labFolder, testFolder, emptyServerFolder].contains { path.hasPrefix($0 + "/") }
      || [note, hints].contains(path) || path.hasPrefix("Notes/mistakes/\(number)-")
      || path.hasPrefix("Notes/stories/\(number)-")
  }
}

extension Handout {
  /// Which files of the course are copied into a handout: all but those that only the course itself can use, those that
  /// are made anew, and the solutions that are withheld.
  private struct Contents {
    let through: Int
    let last: Int

    /// The grader, the tools of those who maintain the course, and the programs that measure and feed the solutions.
    private static let programs: Set = [
      "grader", "submissions", "ServerHost", "RemoteServer", "Wire", "Cluster", "raft", "KnownBugs", "Topologies",
      "author", "book", "bench", "fuzz", "visits",
    ]
    /// Notes about these programs and for them, and the picture in the course's README.
    private static let notes: Set = [
      "architecture.md", "development.md", "systems.md", "grading.md", "cluster.md", "operations.md", "play.png",
      "runs", "teaching.md", "gradebook.md",
    ]
    /// What builds the course, and the README, in whose places a handout has its own.
    private static let replaced: Set = [".ci", ".github", "README.md"]

    func keep(_ path: String) -> Bool {
      guard !Lesson.all.dropFirst(last).contains(where: { $0.owns(path) }) else { return false }
      let folders = path.split(separator: "/").map(String.init)
      return switch folders[0] {
      case "Sources": !isWithheld(folders[1]) && !Self.programs.contains(folders[1])
      case "Tests": folders[1] == "LabSuite" || Lesson.all.contains { $0.testFolder == "Tests/\(folders[1])" }
      case "Labs": folders.last == "README.md"
      case "Notes": !Self.notes.contains(folders[1])
      default: !Self.replaced.contains(folders[0])
      }
    }

    private func isWithheld(_ module: String) -> Bool {
      Lesson.all.contains { $0.name == module && $0.number > through }
    }
  }
}
