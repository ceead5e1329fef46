import Console
import Course

/// The student's files of a lesson, and their first texts: those before the student changed anything.
struct LessonFiles {
  /// Whose work a file is.
  enum State: String, Encodable {
    /// The file should be there, and is not.
    case missing
    /// The course's, as in the handout.
    case untouched
    /// The student's, or its first text is unknown.
    case yours
  }

  struct File: Equatable {
    /// The path, relative to the package.
    let path: String
    let state: State
    /// Its first text; nil if that is unknown.
    let text: String?
  }

  /// The files, in alphabetical order. The handout is one of them where git knows it.
  let files: [File]

  init(of lesson: Lesson, in checkout: Checkout) throws {
    let first = try FirstTexts(lesson: lesson, checkout: checkout).texts()
    let here = checkout.files(in: lesson.labFolder, endingIn: ".swift").map { "\(lesson.labFolder)/\($0)" }
    files = Set(here).union(first.keys).sorted().map { path in
      guard checkout.exists(path) else { return File(path: path, state: .missing, text: first[path]) }
      let isUntouched = first[path].map { $0 == (try? checkout.text(of: path)) } ?? false
      return File(path: path, state: isUntouched ? .untouched : .yours, text: first[path])
    }
  }

  /// Makes those that are missing, as they were at first.
  func bringMissing(to checkout: Checkout) throws {
    for file in files where file.state == .missing {
      if let text = file.text { try checkout.write(text, to: file.path) }
    }
  }

  /// Whether there is any code in them, or will be once they are made.
  var haveCode: Bool { files.contains { $0.path.hasSuffix(".swift") } }

  /// Whether there is anything in them that the course did not put there.
  var haveWork: Bool { files.contains { $0.state == .yours && $0.path.hasSuffix(".swift") } }
}

extension Checkout {
  /// The Swift files of a lesson that were handed out, and are not there any more.
  func missingFiles(of lesson: Lesson) throws -> [String] {
    try LessonFiles(of: lesson, in: self).files.filter { $0.state == .missing && $0.path.hasSuffix(".swift") }.map(
      \.path)
  }

  /// Copies the student's texts into a folder of their own, and returns it; nil if there is nothing to keep.
  func keep(_ files: [LessonFiles.File], of lesson: Lesson) throws -> String? {
    let own = files.filter { $0.state == .yours }
    guard !own.isEmpty else { return nil }
    let folder = newBackupFolder(named: "\(lesson.number)-\(lesson.name)")
    for file in own {
      try write(try text(of: file.path), to: folder + file.path.dropFirst(lesson.labFolder.count))
    }
    return folder
  }
}

/// What the files of a lesson were at first: cut from the solution if it is here, and otherwise as the handout's record
/// or git has them.
private struct FirstTexts {
  let lesson: Lesson
  let checkout: Checkout

  /// The texts by their paths; none if they are unknown.
  func texts() throws -> [String: String] {
    let form = checkout.form(of: lesson)
    var texts = (checkout.exists(lesson.sourceFolder) ? try cut() : try handedOut()).filter { path, _ in
      lesson.has(String(path.dropFirst(lesson.labFolder.count + 1)), in: form)
    }
    if form == .guided {
      let toCome = try checkout.pagesToCome(of: lesson)
      for (path, page) in try checkout.hiddenPages(of: lesson) {
        texts[path] = toCome[path] == nil ? page : checkout.emptyPage(path, of: lesson)
      }
    }
    if form == .open { texts.merge(try checkout.emptyServer(of: lesson)) { $1 } }
    // Nothing is to be written into the handout, and it gets better: the newest is the best.
    texts[lesson.handout] = try git?.text(answering: ["show", "HEAD:./\(lesson.handout)"])
    return texts
  }

  private var git: Git? { Git(of: checkout) }

  private func cut() throws -> [String: String] {
    let lab = LabFiles(lesson: lesson, checkout: checkout)
    if let fault = try lab.faults().first {
      throw CommandError.failed("nothing can be cut out of \(fault.file), line \(fault.line): \(fault.message)")
    }
    return Dictionary(uniqueKeysWithValues: try lab.cuts())
  }

  /// The files in the handout's record, or else those of the first commit that had this lesson.
  private func handedOut() throws -> [String: String] {
    if let originals = try HandoutRecord(in: checkout)?.originals(of: lesson), !originals.isEmpty { return originals }
    let folder = lesson.labFolder
    let commits = try git?.answer(to: ["log", "-z", "--diff-filter=A", "--reverse", "--format=%H", "--", folder])
    guard let git, let first = commits?.first else { return [:] }
    let paths = try git.answer(to: ["ls-tree", "-r", "-z", "--name-only", first, "--", folder]) ?? []
    return try paths.filter { $0.hasSuffix(".swift") }.reduce(into: [:]) { texts, path in
      texts[path] = try git.text(answering: ["show", "\(first):./\(path)"])
    }
  }
}
