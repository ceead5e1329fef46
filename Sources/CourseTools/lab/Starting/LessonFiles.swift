import Console
import Course

/// The student's files for a lesson, together with their original contents.
struct LessonFiles {
  /// How a file compares with its original.
  enum State: String, Encodable {
    /// The file has been deleted or was never created.
    case missing
    /// The file is identical to the original.
    case untouched
    /// The student has edited or created the file, or its original is unknown.
    case yours
  }

  struct File: Equatable {
    /// The path, relative to the package.
    let path: String
    let state: State
    /// The original contents; nil if they are unknown.
    let text: String?
  }

  /// The files in alphabetical order, including the handout if git tracks it.
  let files: [File]

  init(of lesson: Lesson, in checkout: Checkout) throws {
    let originalTexts = try OriginalFiles(lesson: lesson, checkout: checkout).texts()
    let existing = checkout.swiftFiles(in: lesson.labFolder).map { "\(lesson.labFolder)/\($0)" }
    files = Set(existing).union(originalTexts.keys).sorted().map { path in
      guard checkout.exists(path) else { return File(path: path, state: .missing, text: originalTexts[path]) }
      let isUntouched = originalTexts[path].map { $0 == (try? checkout.text(of: path)) } ?? false
      return File(path: path, state: isUntouched ? .untouched : .yours, text: originalTexts[path])
    }
  }

  /// Recreates the missing files from their originals.
  func restoreMissing(to checkout: Checkout) throws {
    for file in files where file.state == .missing {
      if let text = file.text { try checkout.write(text, to: file.path) }
    }
  }

  /// The original Swift files that have been deleted.
  var missing: [String] { files.filter { $0.state == .missing && $0.path.hasSuffix(".swift") }.map(\.path) }

  /// The original contents of the files that the student has edited, by path.
  var originals: [String: String] { files.filter { $0.state == .yours }.reduce(into: [:]) { $0[$1.path] = $1.text } }

  /// Whether there are any Swift files, counting the missing ones.
  var hasCode: Bool { files.contains { $0.path.hasSuffix(".swift") } }

  /// Whether the student has edited or created any Swift file.
  var hasWork: Bool { files.contains { $0.state == .yours && $0.path.hasSuffix(".swift") } }
}

extension Checkout {
  /// Backs up the student's edited files to a new folder and returns its path; nil if there is nothing to back up.
  func backUp(_ files: [LessonFiles.File], of lesson: Lesson) throws -> String? {
    let own = files.filter { $0.state == .yours }
    guard !own.isEmpty else { return nil }
    let folder = newBackupFolder(named: "\(lesson.number)-\(lesson.name)")
    for file in own {
      try write(try text(of: file.path), to: folder + file.path.dropFirst(lesson.labFolder.count))
    }
    return folder
  }
}
