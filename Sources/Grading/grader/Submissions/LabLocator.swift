import Console
import Course

/// Locates the labs in a submission. Students may submit the whole course, the `Labs` folder, one lab's folder, or only
/// its files.
struct LabLocator {
  /// The folder in the submission that contains each lab's files.
  private(set) var folders: [(lesson: Lesson, folder: [String])] = []
  /// Whether the folder was inferred from file names, in which case its subfolders are not part of the lab.
  private var isInferred = false
  /// Remarks about where the labs were found.
  private(set) var remarks: [String] = []

  /// Finds the labs, given the paths of all Swift files and the expected file names of each lesson.
  init(of paths: [SubmittedPath], fileNames names: [Lesson: Set<String>]) {
    // Tests and solutions are in folders with the same names as the labs, but are not the student's work. Hidden
    // folders contain files from a form of the lesson that the student no longer uses.
    let paths = paths.filter { path in
      !path.components.contains { $0 == "Tests" || $0 == "Sources" || $0.hasPrefix(".") }
    }
    for lesson in Lesson.all { find(lesson, among: paths) }
    if folders.isEmpty { inferLab(among: paths, names) }
  }

  /// The lesson that a file belongs to, and the file's path in the course; nil if it is outside the labs.
  func location(of path: SubmittedPath) -> (lesson: Lesson, path: String)? {
    guard let location = folders.first(where: { path.components.starts(with: $0.folder) }) else { return nil }
    let rest = path.components.dropFirst(location.folder.count)
    guard !rest.isEmpty, rest.count == 1 || !isInferred, path.name != "Package.swift" else { return nil }
    return (location.lesson, ([location.lesson.labFolder] + rest).joined(separator: "/"))
  }

  /// Finds the lesson's folder, ignoring case. A folder inside `Labs` is preferred, and then the outermost one that
  /// is not a backup.
  private mutating func find(_ lesson: Lesson, among paths: [SubmittedPath]) {
    let wanted = lesson.labFolder.lowercased().split(separator: "/").map(String.init)
    // In open form, the lab's files are in a subfolder.
    let parents = paths.map { Array($0.folder.prefix { $0 != "Open" }) }
    let found = Set(parents.filter { $0.last?.lowercased() == wanted.last })
    let inLabs = found.filter { $0.suffix(2).map { $0.lowercased() } == wanted }
    let candidates = (inLabs.isEmpty ? found : inLabs).sorted {
      ($0.count, $0.joined(separator: "/")) < ($1.count, $1.joined(separator: "/"))
    }
    let current = candidates.first { !$0.contains(where: LabCopies.isEarlier) }
    guard let folder = current ?? candidates.first else { return }
    folders.append((lesson, folder))
    if inLabs.isEmpty { addRemark(folder, lesson) }
    let copies = candidates.filter { !$0.starts(with: folder) }.map { $0.joined(separator: "/") }
    if !copies.isEmpty {
      remarks.append("\(lesson.labFolder) was found more than once; skipped: \(shortList(copies))")
    }
  }

  /// Infers the lab from a folder whose file names match exactly one lesson.
  private mutating func inferLab(among paths: [SubmittedPath], _ names: [Lesson: Set<String>]) {
    let matching = Lesson.all.filter { lesson in paths.contains { names[lesson]?.contains($0.name) == true } }
    let known = Set(matching.flatMap { names[$0] ?? [] })
    let parents = Set(paths.filter { known.contains($0.name) }.map(\.folder))
    guard let lesson = matching.first, let folder = parents.first else { return }
    guard matching.count == 1, parents.count == 1 else {
      let labs = matching.map(\.labFolder).joined(separator: ", ")
      return remarks.append(
        "found file names from \(labs), but no lab folder that shows which files to grade")
    }
    folders = [(lesson, folder)]
    isInferred = true
    addRemark(folder, lesson)
  }

  private mutating func addRemark(_ folder: [String], _ lesson: Lesson) {
    let subject = folder.isEmpty ? "the files" : "the files in \(shortList([folder.joined(separator: "/")]))"
    remarks.append("\(subject) were graded as \(lesson.labFolder)" + (isInferred ? ", based on their names" : ""))
  }
}

extension LabLocator {
  /// The shortest prefix of a path outside the labs that distinguishes it from the lab folders.
  func distinguishingPrefix(of path: SubmittedPath) -> String {
    let shared = folders.map { zip(path.components, $0.folder).prefix { $0 == $1 }.count }.max() ?? 0
    return path.components.prefix(shared + 1).joined(separator: "/")
  }
}

extension Checkout {
  /// The names of a lesson's Swift files.
  func fileNames(of lesson: Lesson) -> Set<String> {
    Set([lesson.labFolder, lesson.sourceFolder].flatMap { swiftFiles(in: $0) })
  }
}
