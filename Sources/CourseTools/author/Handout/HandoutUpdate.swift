import Console
import Course

/// What `lab handout --update` changed in a repository, and what it left alone.
struct HandoutUpdate: Encodable {
  let folder: String
  /// The folder in the repository for the other version of each `overwritten` or `outdated` file.
  let backups: String
  /// The lessons that are new.
  let lessons: [Int]
  /// The lessons whose solutions are new.
  let solutions: [Int]

  var added: [String] = []
  var replaced: [String] = []
  var removed: [String] = []
  /// The new path of each file that moved, by its old path.
  var moved: [String: String] = [:]
  /// The course's files that were edited or deleted in the repository, and stay that way.
  var kept: [String] = []
  /// The kept documents of which the course has a newer version.
  var outdated: [String] = []
  /// Edited code that the course has changed or removed too. It is replaced only with `--force`.
  var overwritten: [String] = []
  /// Lab files whose corrections were not applied, because they would affect a student's work.
  var withheld: [String] = []

  /// The backups of files that were edited after an interrupted update, and that its rollback replaced.
  var rescued: [String] = []
  /// Whether the repository keeps settings that differ from the course's.
  var keepsOtherSettings = false
  /// One sentence for each setting that `--settings` changed.
  var changedRules: [String] = []
  var markedDifferently: [MarkingChanges.Lab] = []

  var conflictError: CommandError {
    .failed(
      """
      nothing was changed, because these files were edited in \(folder), and the course has changed them too:
      \(overwritten.map { "  \($0)" }.joined(separator: "\n"))
      With --force, the update replaces them and saves the edited files in \(backups)/edited.
      """)
  }

  var text: String {
    let totals: [(verb: String, count: Int)] = [
      ("added", added.count), ("replaced", replaced.count), ("removed", removed.count), ("moved", moved.count),
    ]
    let counts: [String] = totals.filter { $0.count > 0 }.map { "\($0.count) \($0.verb)" }
    let additions: [String] = lessons.map { "lesson \($0)" } + solutions.map { "the solution of lesson \($0)" }
    let summary = """
      Updated \(folder)\(additions.isEmpty ? "" : ", with \(listed(additions))").
      Files: \(counts.joined(separator: ", ")). No student's work was changed.
      """
    let lists: [(title: String, paths: [String])] = [
      ("An interrupted update was undone first. Files edited since then were saved as:", rescued),
      ("Added:", added), ("Replaced:", replaced), ("Removed:", removed), ("Moved:", movedFolders),
      ("Kept local edits or deletions:", kept.filter { !outdated.contains($0) }),
      ("Kept local edits; the course's newer versions are in \(backups)/course:", outdated),
      ("Replaced despite edits; the edited files are in \(backups)/edited:", overwritten),
      (
        "Not updated, to protect the student's work (`lab reset` installs the new versions):", withheld
      ),
      ("The rules have changed; tell your students:", changedRules),
      (
        "These assigned labs may now be marked differently, so marks can fall. Ask students to test them again:",
        markedDifferently.map { "Lab \($0.lesson): \(listed($0.reasons)) changed." }
      ),
    ]
    let sections: [String] = lists.filter { !$0.paths.isEmpty }.map {
      ([$0.title] + $0.paths).joined(separator: "\n  ")
    }
    let end =
      counts.isEmpty
      ? [withheld.isEmpty ? "\(folder) is up to date." : "No file was changed."]
      : [summary, "Next: commit and push the changes in that repository."]
    let settingsNotice = """
      The repository keeps its own marking rules and settings, which differ from the course's.
      To replace them, add `--settings \(CourseSettings.file)`, and tell your students.
      """
    return (sections + (keepsOtherSettings ? [settingsNotice] : []) + end).joined(separator: "\n\n")
  }

  /// One line for each folder that moved, and for each file that moved by itself.
  private var movedFolders: [String] {
    let lines = moved.map { old, new in
      var oldParts = old.split(separator: "/")
      var newParts = new.split(separator: "/")
      while min(oldParts.count, newParts.count) > 2, oldParts.last == newParts.last {
        oldParts.removeLast()
        newParts.removeLast()
      }
      return "\(oldParts.joined(separator: "/")) -> \(newParts.joined(separator: "/"))"
    }
    return Set(lines).sorted()
  }
}

extension CourseSettings {
  /// Describes how these settings differ from the earlier ones.
  func changes(from old: CourseSettings) -> [String] {
    [
      (rubric != old.rubric, "Students see marks by a new rubric."),
      (withholdHints != old.withholdHints, "The hints are \(withholdHints ? "withheld" : "released")."),
      (withholdNotes != old.withholdNotes, "The lecture notes are \(withholdNotes ? "withheld" : "released")."),
    ].filter(\.0).map(\.1)
  }
}
