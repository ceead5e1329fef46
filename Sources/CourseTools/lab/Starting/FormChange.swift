import Console
import Course
import Foundation

/// Switches a lesson between the guided and open forms. Each form has its own files. Those of the inactive form are
/// moved aside, and restored when the student switches back.
struct FormChange {
  let lesson: Lesson
  let checkout: Checkout

  /// Switches to a form. Returns the folder to which the previous form's files were moved; nil if there were none.
  @discardableResult
  func switchTo(_ form: Form) throws -> String? {
    let previous = checkout.form(of: lesson)
    guard form != previous else { return nil }
    guard form == .guided || checkout.exists(lesson.emptyServerFolder) else {
      throw CommandError.failed("lesson \(lesson.number) has no open form")
    }
    let files = names(in: lesson.labFolder).filter { !lesson.has($0, in: form) }
    let stashFolder = lesson.stashFolder(of: form)
    let returning = names(in: stashFolder)
    // Check for conflicts first, so that either all files move or none do.
    try requireNoConflicts(for: files, from: lesson.labFolder, in: lesson.stashFolder(of: previous))
    try requireNoConflicts(for: returning, from: stashFolder, in: lesson.labFolder, without: files)
    try move(files, from: lesson.labFolder, to: lesson.stashFolder(of: previous))
    switch form {
    case .open: _ = try checkout.makeFolder(lesson.openFolder)
    case .guided: try remove(lesson.openFolder)
    }
    try move(returning, from: stashFolder, to: lesson.labFolder)
    if checkout.exists(stashFolder) { try remove(stashFolder) }
    return files.isEmpty ? nil : lesson.stashFolder(of: previous)
  }

  /// The files below a folder, relative to it. Editor backups are included, because they may contain work.
  private func names(in folder: String) -> [String] {
    checkout.entries(in: folder).filter { !checkout.isFolder("\(folder)/\($0)") && !$0.contains(".#") }
  }

  /// Throws if a move would overwrite a file. Files in `leaving` are moved away first, so they do not conflict.
  private func requireNoConflicts(
    for files: [String], from folder: String, in other: String, without leaving: [String] = []
  ) throws {
    if let file = files.first(where: { !leaving.contains($0) && checkout.exists("\(other)/\($0)") }) {
      throw CommandError.failed(
        "cannot move \(folder)/\(file), because \(other)/\(file) already exists; rename or delete one of them")
    }
  }

  private func move(_ files: [String], from folder: String, to other: String) throws {
    for file in files {
      let destination = checkout.url("\(other)/\(file)")
      try FileManager.default.createDirectory(
        at: destination.deletingLastPathComponent(), withIntermediateDirectories: true)
      try FileManager.default.moveItem(at: checkout.url("\(folder)/\(file)"), to: destination)
    }
  }

  private func remove(_ folder: String) throws { try FileManager.default.removeItem(at: checkout.url(folder)) }
}
