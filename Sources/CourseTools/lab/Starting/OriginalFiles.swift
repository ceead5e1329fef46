import Console
import Course

/// Finds the original contents of a lesson's files. They are generated from the reference solution if the checkout has
/// it, and otherwise read from `.handout.json` or git.
struct OriginalFiles {
  let lesson: Lesson
  let checkout: Checkout

  /// The contents keyed by path; empty if they are unknown.
  func texts() throws -> [String: String] {
    let form = checkout.form(of: lesson)
    let originals = try checkout.exists(lesson.sourceFolder) ? generated() : handedOut()
    var texts = originals.filter { path, _ in
      lesson.has(String(path.dropFirst(lesson.labFolder.count + 1)), in: form)
    }
    if form == .guided {
      let locked = try checkout.lockedServerFiles(of: lesson)
      for (path, serverText) in try checkout.hiddenServerFiles(of: lesson) {
        texts[path] = locked[path] == nil ? serverText : checkout.placeholder(path, of: lesson)
      }
    }
    if form == .open { texts.merge(try checkout.emptyServer(of: lesson)) { $1 } }
    // Students do not edit the handout, and it may receive corrections, so use the latest committed version.
    texts[lesson.handout] = try git?.output(of: ["show", "HEAD:./\(lesson.handout)"])
    return texts
  }

  private var git: Git? { Git(of: checkout) }

  private func generated() throws -> [String: String] {
    let lab = LabFiles(lesson: lesson, checkout: checkout)
    if let markerError = try lab.markerErrors().first {
      throw CommandError.failed(
        "cannot generate the lab from \(markerError.file), line \(markerError.line): \(markerError.message)")
    }
    return Dictionary(uniqueKeysWithValues: try lab.starterFiles())
  }

  /// The originals from `.handout.json`, or else from the first commit that contains this lesson.
  private func handedOut() throws -> [String: String] {
    if let originals = try HandoutRecord(in: checkout)?.originals(of: lesson), !originals.isEmpty { return originals }
    let folder = lesson.labFolder
    let commits = try git?.fields(of: ["log", "-z", "--diff-filter=A", "--reverse", "--format=%H", "--", folder])
    guard let git, let first = commits?.first else { return [:] }
    let paths = try git.fields(of: ["ls-tree", "-r", "-z", "--name-only", first, "--", folder]) ?? []
    return try paths.filter { $0.hasSuffix(".swift") }.reduce(into: [:]) { texts, path in
      texts[path] = try git.output(of: ["show", "\(first):./\(path)"])
    }
  }
}
