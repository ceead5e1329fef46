import Console
import Course
import Foundation

/// The build folders of one program, one for each lab.
///
/// A lab's folder starts as a copy of the previous lab's, so the modules that they share are compiled once. Compiled
/// files contain absolute paths, so a folder is renamed to the same `active` path whenever it is used.
struct LabBuilds {
  let folder: URL

  init(in folder: URL) { self.folder = folder }

  /// The path of the folder that is in use.
  var active: URL { folder.appending(path: "active") }

  private func idle(_ exam: Exam) -> URL { folder.appending(path: exam.name) }

  /// Copies another lab's folder for a lab that has none yet.
  func seed(_ exam: Exam, from other: Exam) throws {
    let files = FileManager.default
    guard !files.fileExists(atPath: idle(exam).path), files.fileExists(atPath: idle(other).path) else { return }
    try FolderTree(active).remove()
    // `FileManager` does not preserve modification times, by which the build system decides what is current.
    guard let copy = Toolchain.onPath("cp"), try Child.output(of: copy, ["-pPR", idle(other).path, active.path]) != nil
    else { throw CommandError.environment("cannot copy \(idle(other).path); is the disk full?") }
    try files.moveItem(at: active, to: idle(exam))
  }

  /// Makes a lab's folder the active one. A folder that an interrupted grading left active is discarded.
  func activate(_ exam: Exam) throws {
    guard FileManager.default.fileExists(atPath: idle(exam).path) else { return try clearActive() }
    try FolderTree(active).remove()
    try FileManager.default.moveItem(at: idle(exam), to: active)
  }

  /// Keeps the active folder as a lab's. If that fails, the lab is rebuilt the next time.
  func deactivate(_ exam: Exam) { try? FileManager.default.moveItem(at: active, to: idle(exam)) }

  /// Replaces the active folder with an empty one.
  func clearActive() throws {
    try FolderTree(active).remove()
    _ = try Checkout(root: active).makeFolder(".")
  }
}
