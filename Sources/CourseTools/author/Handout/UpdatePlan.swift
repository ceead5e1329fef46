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
    (self.existing, self.handout, record) = (existing, handout, handout.record)
    texts = Dictionary(uniqueKeysWithValues: handout.files.map { ($0.path, $0.text) })
    report = HandoutUpdate(
      folder: repository.root.path, backups: repository.newBackupFolder(named: "update"),
      lessons: Lesson.all.prefix(handout.last).filter { !repository.holds($0) }.map(\.number),
      solutions: handout.given.dropFirst(existing.through).map(\.number))

    var paths = Set(texts.keys).union(existing.checksums.keys).union(existing.movingPaths).sorted()
    for lesson in Lesson.all.filter(repository.holds) {
      let isLabFile = { (path: String) in path.hasPrefix(lesson.labFolder + "/") && path.hasSuffix(".swift") }
      updateLab(lesson, paths.filter(isLabFile))
      paths.removeAll(where: isLabFile)
    }
    for path in paths { update(path) }
    let json = try record.json() + "\n"
    if existing.text(of: HandoutRecord.file) != json { changes[HandoutRecord.file] = .write(json) }
  }
}

// MARK: The course's files

extension UpdatePlan {
  private mutating func update(_ path: String) {
    let (found, new) = (existing.text(of: path), texts[path].map { withSettings($0, at: path) })
    let isKnown = existing.checksums[path] != nil
    // Code has to match the rest of the package. A document can stay as it is without breaking anything.
    let isCode = path == Handout.package || ["Sources/", "Tests/", "Labs/.pages/"].contains(where: path.hasPrefix)
    guard let location = existing.location(of: path) else {
      guard new != nil else { return }
      return isCode || !isKnown ? set(path, to: new) : report.kept.append(path)
    }
    if new == nil, !isKnown { return carry(path) }
    if existing.isOriginal(found, at: path) || (found != nil && found == new) { return set(path, to: new) }

    let isCourseUnchanged = existing.checksums[path]?.count == 1 && existing.isOriginal(new, at: path)
    if isCourseUnchanged || !isCode {
      carry(path)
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

  /// A new manifest keeps the line `mine`, which students are told to edit.
  private func withSettings(_ text: String, at path: String) -> String {
    guard path == Handout.package, let mine = existing.text(of: path)?.firstMatch(of: /\nlet mine:.*/) else {
      return text
    }
    return text.replacing(/\nlet mine:.*/, with: mine.0)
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
    leaveOldLocation(of: path)
  }

  /// Keeps a file's contents, at its path in the present layout.
  private mutating func carry(_ path: String) {
    if path == Handout.package, let text = existing.text(of: path) {
      let changed = Handout.package(text, handout.through, handout.last)
      if changed != text { changes[path] = .write(changed) }
    }
    if let location = existing.location(of: path), location != path { changes[path] = .copy(from: location) }
    leaveOldLocation(of: path)
  }

  private mutating func leaveOldLocation(of path: String) {
    guard let location = existing.location(of: path), location != path else { return }
    changes[location] = .remove
    report.moved[location] = path
  }
}

// MARK: The students' files

extension UpdatePlan {
  /// Corrects the files of a lab that nobody has edited. The corrections of one lab may depend on one another, so if
  /// one of them affects a student's work, none is applied. New files are always added: the grader adds them too.
  private mutating func updateLab(_ lesson: Lesson, _ paths: [String]) {
    let form = existing.repository.form(of: lesson)
    var corrections: [(path: String, text: String?)] = []
    var affectsWork = false
    for path in paths {
      let found = existing.text(of: path)
      // A server that `lab start` has revealed stays revealed.
      let new = found.map(lesson.isPlaceholder) == false ? handout.cuts[path] : texts[path]
      guard found != new else { continue }
      if existing.checksums[path] == nil, existing.location(of: path) == nil {
        if lesson.has(String(path.dropFirst(lesson.labFolder.count + 1)), in: form) { set(path, to: new) }
      } else if existing.isOriginal(found, at: path) {
        corrections.append((path, new))
      } else if !existing.isOriginal(handout.cuts[path], at: path) {
        corrections.append((path, new))
        affectsWork = true
      }
    }
    for (path, text) in corrections {
      guard affectsWork else {
        set(path, to: text)
        continue
      }
      report.withheld.append(path)
      record.files[path] = existing.checksums[path]?.sorted().joined(separator: " ")
    }
  }
}
