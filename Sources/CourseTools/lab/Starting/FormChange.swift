import Console
import Course
import Foundation

/// Changes the form in which a lesson is solved. Each form has files of its own: those of the other one are put aside,
/// and come back with it.
struct FormChange {
  let lesson: Lesson
  let checkout: Checkout

  /// Puts the files of this form in place. Returns the folder with the others; nil if there are none.
  @discardableResult
  func make(_ form: Form) throws -> String? {
    let former = checkout.form(of: lesson)
    guard form != former else { return nil }
    guard form == .guided || checkout.exists(lesson.emptyServerFolder) else {
      throw CommandError.failed("lesson \(lesson.number) has no open form")
    }
    let files = names(in: lesson.labFolder).filter { !lesson.has($0, in: form) }
    let shelf = lesson.shelf(of: form)
    let returning = names(in: shelf)
    // Nothing is moved unless everything can be.
    try expectRoom(for: files, from: lesson.labFolder, in: lesson.shelf(of: former))
    try expectRoom(for: returning, from: shelf, in: lesson.labFolder, without: files)
    try move(files, from: lesson.labFolder, to: lesson.shelf(of: former))
    switch form {
    case .open: _ = try checkout.makeFolder(lesson.openFolder)
    case .guided: try remove(lesson.openFolder)
    }
    try move(returning, from: shelf, to: lesson.labFolder)
    if checkout.exists(shelf) { try remove(shelf) }
    return files.isEmpty ? nil : lesson.shelf(of: former)
  }

  /// The files below a folder, relative to it. An editor's backup may hold work, so it moves with the others.
  private func names(in folder: String) -> [String] {
    checkout.entries(in: folder).filter { !checkout.isFolder("\(folder)/\($0)") && !$0.contains(".#") }
  }

  /// Throws if a file is in the way of one that is to be moved. Those that leave the folder before are not.
  private func expectRoom(
    for files: [String], from folder: String, in other: String, without leaving: [String] = []
  ) throws {
    if let file = files.first(where: { !leaving.contains($0) && checkout.exists("\(other)/\($0)") }) {
      throw CommandError.failed("\(other)/\(file) is in the way of \(folder)/\(file); move one of them away")
    }
  }

  private func move(_ files: [String], from folder: String, to other: String) throws {
    for file in files {
      let place = checkout.url("\(other)/\(file)")
      try FileManager.default.createDirectory(at: place.deletingLastPathComponent(), withIntermediateDirectories: true)
      try FileManager.default.moveItem(at: checkout.url("\(folder)/\(file)"), to: place)
    }
  }

  private func remove(_ folder: String) throws { try FileManager.default.removeItem(at: checkout.url(folder)) }
}
