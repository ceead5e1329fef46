import Console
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
    let downloaded = attempts?.map(\.author.changed).max()
    let own = entries(of: owner, for: attempt)
    var record = old[owner] ?? StudentRecord()
    for stated in own where belongsToAttempt(stated, of: owner, downloaded) && !record.entries.contains(stated.entry) {
      // Lateness can only describe a submission, so it waits for the first one.
      if attempt != nil, attempts != [] || !stated.entry.isLateness { record.entries.append(stated.entry) }
    }
    record.downloaded = record.entries.isEmpty ? nil : downloaded ?? record.downloaded
    records[owner] = record

    var outdated = own.filter { !$0.entry.isLateness && !belongsToAttempt($0, of: owner, downloaded) }
    // The manual file's lateness comes first, and overrides the roster's.
    if let sender, let lateness = entries(of: sender, for: attempt).first(where: \.entry.isLateness) {
      if !belongsToAttempt(lateness, of: sender, downloaded) { outdated.append(lateness) }
    }
    return Dictionary(grouping: outdated) { $0.row?.line ?? .max }.sorted { $0.key < $1.key }.map { line, entries in
      guard let row = entries[0].row else {
        return "the roster's lateness is for another attempt; download the roster and the submissions again or, if"
          + " both are current, enter \"days late\" in \(ManualFile.name)"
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
      let stamp = roster.submissionStamp(of: roster.students[index])
      all.append((.init(kind: .rosterLateness, value: seconds, submission: stamp, attempt: attempt), nil))
    }
    return all
  }

  /// A value belongs to the attempt for which it was first seen, unless its row names one.
  private func belongsToAttempt(_ stated: Stated, of owner: Owner, _ downloaded: Int?) -> Bool {
    let entry = stated.entry
    if let confirmed = stated.row?.attempt { return confirmed == entry.attempt }
    let seen = old[owner]?.entries.filter { $0.kind == entry.kind } ?? []
    if seen.contains(entry) { return true }
    if seen.contains(where: { $0.value == entry.value && $0.submission == entry.submission }) { return false }
    // A submission cannot become later, so such a worksheet describes one that has not been downloaded yet.
    let isLater = stated.row == nil && seen.contains { $0.attempt == entry.attempt && $0.value < entry.value }
    return !isLater || roster?.columns.layout != .moodle || downloaded != old[owner]?.downloaded
  }
}
