import Console
import Course
import Foundation

/// The destination of a new student repository. Existing files are never overwritten.
struct HandoutFolder {
  let root: URL

  /// Throws if the folder is not empty, or if the course's own repository would track it.
  init(_ path: String, outside course: Checkout) throws {
    root = URL(fileURLWithPath: path, isDirectory: true).standardizedFileURL.resolvingSymlinksInPath()
    let destination = Checkout(root: root)
    if destination.exists("") && !destination.isFolder("") {
      throw CommandError.usage("\(path) is a file; choose a new or empty folder")
    }
    if let names = try? FileManager.default.contentsOfDirectory(atPath: root.path), !names.isEmpty {
      throw CommandError.usage("\(path) is not empty; choose a new or empty folder")
    }
    let courseFolder = course.root.resolvingSymlinksInPath().path
    guard root.path == courseFolder || root.path.hasPrefix(courseFolder + "/") else { return }
    guard try Git(of: course)?.ignores(root.path) != true else { return }
    throw CommandError.usage("\(path) is inside the course; choose a folder outside it, or one that git ignores")
  }

  func write(_ handout: Handout) throws {
    let repository = Checkout(root: root)
    try repository.create()
    for file in handout.files { try repository.write(file.text, to: file.path) }
    try repository.write(handout.record.json() + "\n", to: HandoutRecord.file)
  }
}
