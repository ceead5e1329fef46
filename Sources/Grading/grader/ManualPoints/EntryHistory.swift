import Console
import Course
import Digest

/// Ties points for answers, adjustments and lateness to the attempt that counted when they were entered. While another
/// attempt counts, the student has no mark.
struct EntryHistory {
  typealias Owner = ManualAssignment.Owner

  private let manual: ManualAssignment?
  private let roster: Roster?
  /// What the folder remembered before this command.
  private var old: [Owner: StudentRecord] = [:]
  /// What it remembers afterward.
  var records: [Owner: StudentRecord] = [:]
  /// The records of students who are not in this gradebook.
  private(set) var others: [StudentRecord] = []

  init(_ stored: [StudentRecord], of owners: ManualOwners, manual: ManualAssignment?, roster: Roster?) {
    self.manual = manual
    self.roster = roster
    for record in stored {
      let students = (try? owners.owners(named: record.student)) ?? []
      for student in students where old[student] == nil { old[student] = record }
      if students.isEmpty, !others.contains(record) { others.append(record) }
    }
  }

  /// Remembers the attempt that each of a student's entries belongs to, and says how to confirm those for another one.
  ///
  /// - Parameters:
  ///   - attempts: the student's attempts that can count; nil while one awaits grading.
  ///   - sender: the student or teammate whose lateness affects the mark, if any does.
  mutating func update(_ owner: Owner, attempts: [SubmissionGrade]?, latenessOf sender: Owner?) -> [String] {
    let attempt = attempts.map { grades in
      let names = grades.map { "\($0.submission) \($0.digest)" }.sorted().joined(separator: "\n")
      return String(SHA256.hexadecimal(of: Array(names.utf8)).prefix(8))
    }
    let own = entries(of: owner, for: attempt)
    // Lateness can only describe a submission, so it waits for the first one.
    let kept = own.map { remembered($0, of: owner) }
      .filter { attempts?.isEmpty != true || !$0.isLateness || $0.attempt != attempt }
    records[owner] = StudentRecord(entries: kept, marks: old[owner]?.marks ?? [])

    // The manual file's lateness comes first, and overrides the roster's.
    let lateness = sender.flatMap { entries(of: $0, for: attempt).first(where: \.entry.isLateness) }
    let outdated =
      own.filter { !$0.entry.isLateness && remembered($0, of: owner) != $0.entry }
      + [lateness].compactMap(\.self).filter { remembered($0, of: sender ?? owner) != $0.entry }
    return Dictionary(grouping: outdated) { $0.row?.line ?? .max }.sorted { $0.key < $1.key }.map { line, entries in
      guard let row = entries[0].row else {
        return "the roster's lateness is for another attempt; download the roster and the submissions again, or enter"
          + " \"days late\" in \(ManualFile.name)"
      }
      return "line \(line) of \(ManualFile.name) has the \(listed(entries.map(\.entry.kind.rawValue))) for another"
        + " attempt; check the row, and confirm it by changing its student to \"\(row.student) #\(attempt ?? "")\""
    }
  }

  /// An entry as it would be for the current attempt, and its row in `manual.csv` unless it is the roster's.
  private typealias Stated = (entry: StudentRecord.Entry, row: ManualFile.Row?)

  private func entries(of owner: Owner, for attempt: String?) -> [Stated] {
    var all: [Stated] = (manual?.rows[owner] ?? []).flatMap { row in
      let values = [row.points.answers, row.points.adjustment, row.arrangements.lateness.seconds]
      return zip([.answers, .adjustment, .lateness], values).compactMap { kind, value in
        value.map { (StudentRecord.Entry(kind: kind, value: $0, attempt: attempt), row) }
      }
    }
    if case .student(let index) = owner, let roster, let seconds = roster.lateness(of: roster.students[index]).seconds {
      var cells = roster.file.table.rows[roster.students[index].rows[0]]
      if !roster.result.isNew { cells.remove(at: roster.result.index) }
      let checksum = CRC32.of(Array(cells.map(\.trimmed).joined().utf8))
      all.append((.init(kind: .rosterLateness, value: seconds, rosterRow: checksum, attempt: attempt), nil))
    }
    return all
  }

  /// A new or changed value belongs to the current attempt, unless its row names another.
  private func remembered(_ stated: Stated, of owner: Owner) -> StudentRecord.Entry {
    var entry = stated.entry
    if let confirmed = stated.row?.attempt {
      entry.attempt = confirmed
    } else if let old = old[owner]?.entries.first(where: { $0.kind == entry.kind && $0.attempt != nil }) {
      // A submission cannot become later, so such a worksheet describes one that has not been downloaded yet.
      let isAhead = stated.row == nil && old.attempt == entry.attempt && entry.value > old.value
      if isAhead && roster?.columns.layout == .moodle || (old.value, old.rosterRow) == (entry.value, entry.rosterRow) {
        return old
      }
    }
    return entry
  }
}
