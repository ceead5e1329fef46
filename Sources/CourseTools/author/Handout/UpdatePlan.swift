import Console
import Course

/// Decides what an update does with each file, by comparing three versions of it: what the course wrote earlier, what
/// the repository has, and what the course would write now.
struct UpdatePlan {
  private(set) var changes: [String: FileTransaction.Change] = [:]
  private(set) var report: HandoutUpdate

  private let existing: ExistingHandout
  private let handout: Handout
  private let texts: [String: String]
  private var record: HandoutRecord

  init(from existing: ExistingHandout, to handout: Handout) throws {
    let repository = existing.repository
    self.existing = existing
    self.handout = handout
    record = handout.record
    texts = Dictionary(uniqueKeysWithValues: handout.files.map { ($0.path, $0.text) })
    report = HandoutUpdate(
      folder: repository.root.path, backups: repository.newBackupFolder(named: "update"),
      lessons: handout.selection.lessons.filter { !repository.hasLab($0) }.map(\.number),
      solutions: handout.given.filter { !existing.selection.solutions.contains($0) }.map(\.number))

    var paths = Set(texts.keys).union(existing.checksums.keys).union(existing.movingPaths).sorted()
    for lesson in Lesson.all.filter(repository.hasLab) {
      let isLabFile = { (path: String) in path.hasPrefix(lesson.labFolder + "/") && path.hasSuffix(".swift") }
      let isCorrected = updateLab(lesson, paths.filter(isLabFile))
      paths.removeAll(where: isLabFile)
      guard !isCorrected else { continue }
      // A hidden server belongs to its lab, and waits with the lab's other corrections.
      let hidden = paths.filter { $0.hasPrefix(lesson.hiddenFolder + "/") && repository.exists($0) }
      for path in hidden { keepChecksums(of: path) }
      paths.removeAll(where: hidden.contains)
    }
    for path in paths { update(path) }
    if let link = changes.keys.sorted().lazy.compactMap(existing.link).first {
      throw CommandError.failed(
        "nothing was changed, because \(link) in \(report.folder) is a symbolic link, which an update cannot replace or"
          + " move. Replace the link with a copy of its target")
    }
    let json = try record.json() + "\n"
    if existing.text(of: HandoutRecord.file) != json { changes[HandoutRecord.file] = .write(json) }
  }
}

// MARK: The course's files

extension UpdatePlan {
  private mutating func update(_ path: String) {
    let found = existing.text(of: path)
    let new = texts[path].map { withSettings($0, at: path) }
    let isKnown = existing.checksums[path] != nil
    // The settings are either the repository's own, or those that the instructor asked for.
    if path == CourseSettings.file {
      if found != nil, found != new, !existing.isOriginal(found, at: path) {
        changes["\(report.backups)/edited/\(path)"] = .copy(from: path)
      }
      return set(path, to: new)
    }
    // Code has to match the rest of the package. A document can stay as it is without breaking anything.
    let isCode = path == Handout.manifestPath || ["Sources/", "Tests/", "Labs/.pages/"].contains(where: path.hasPrefix)
    guard let location = existing.location(of: path) else {
      guard new != nil else { return }
      return isCode || !isKnown ? set(path, to: new) : report.kept.append(path)
    }
    if new == nil, !isKnown { return preserve(path) }
    if existing.isOriginal(found, at: path) || (found != nil && found == new) { return set(path, to: new) }

    let isCourseUnchanged = existing.checksums[path]?.count == 1 && existing.isOriginal(new, at: path)
    if isCourseUnchanged || !isCode {
      preserve(path)
      report.kept.append(path)
      guard !isCourseUnchanged, let new else { return }
      changes["\(report.backups)/course/\(path)"] = .write(new)
      report.outdated.append(path)
    } else {
      changes["\(report.backups)/edited/\(location)"] = .copy(from: location)
      report.overwritten.append(location)
      set(path, to: new)
    }
  }

  /// A new manifest keeps the student's settings `mine` and `editing`.
  private func withSettings(_ text: String, at path: String) -> String {
    let setting = /\nlet mine:[^\]]*.*/
    guard path == Handout.manifestPath, let old = existing.text(of: path), let mine = old.firstMatch(of: setting) else {
      return text
    }
    return EditedLab.setting(EditedLab.value(in: old), in: text.replacing(setting, with: mine.0))
  }

  /// Gives a file the course's text, or removes it.
  private mutating func set(_ path: String, to text: String?) {
    let location = existing.location(of: path)
    guard let text else {
      guard let location else { return }
      changes[location] = .remove
      return report.removed.append(location)
    }
    let isSame = existing.text(of: path) == text
    if !isSame || location != path { changes[path] = .write(text) }
    if location == nil { report.added.append(path) } else if !isSame { report.replaced.append(path) }
    removeOldLocation(of: path)
  }

  /// Keeps a file's contents, at its path in the present layout.
  private mutating func preserve(_ path: String) {
    if path == Handout.manifestPath, let text = existing.text(of: path) {
      let changed = Handout.manifest(text, handout.selection)
      if changed != text { changes[path] = .write(changed) }
    }
    if let location = existing.location(of: path), location != path { changes[path] = .copy(from: location) }
    removeOldLocation(of: path)
  }

  private mutating func removeOldLocation(of path: String) {
    guard let location = existing.location(of: path), location != path else { return }
    changes[location] = .remove
    report.moved[location] = path
  }
}

// MARK: The students' files

extension UpdatePlan {
  /// Corrects the files of a lab that nobody has edited. The corrections of one lab may depend on one another, so if
  /// one of them affects a student's work, none is applied, and the result is false.
  private mutating func updateLab(_ lesson: Lesson, _ paths: [String]) -> Bool {
    var corrections: [(path: String, destination: String, text: String?)] = []
    var additions: [(path: String, destination: String, text: String?)] = []
    var affectsWork = false
    for path in paths {
      let name = String(path.dropFirst(lesson.labFolder.count + 1))
      let isStashed = !lesson.has(name, in: existing.repository.form(of: lesson))
      let destination = isStashed ? "\(lesson.stashFolder(of: .guided))/\(name)" : path
      let found = existing.text(of: destination)
      // A server that `lab start` has revealed stays revealed.
      let new = found.map(lesson.isPlaceholder) == false ? handout.starterFiles[path] : texts[path]
      if existing.location(of: destination) == nil {
        if existing.checksums[path] == nil { additions.append((path, destination, new)) }
      } else if found == new {
        continue
      } else if existing.isOriginal(found, at: path) {
        corrections.append((path, destination, new))
      } else if !existing.isOriginal(handout.starterFiles[path], at: path) {
        corrections.append((path, destination, new))
        affectsWork = true
      }
    }
    // The grader adds new files to any submission, so they compile with old ones, unless they replace one.
    if corrections.contains(where: { $0.text == nil }) {
      corrections += additions
    } else {
      for addition in additions { set(addition.destination, to: addition.text) }
    }
    for (path, destination, text) in corrections {
      if affectsWork {
        report.withheld.append(destination)
        keepChecksums(of: path)
      } else {
        set(destination, to: text)
      }
    }
    return !affectsWork
  }

  /// Records that a file is still the one that the course wrote earlier, so that the next update tries again.
  private mutating func keepChecksums(of path: String) {
    record.files[path] = existing.checksums[path]?.sorted().joined(separator: " ")
  }
}
