import Console

/// Chooses the attempts that count among those of one student.
struct AttemptChoice {
  private(set) var selected: [Gradebook.Row]
  /// Why there is no mark, if it depends on an unknown order.
  private(set) var conflict: String?
  /// What the instructor should check, if the mark depends on an order that no learning system recorded.
  private(set) var inference: String?

  /// - Parameter attempts: a row for each graded attempt.
  init(among attempts: [Gradebook.Row], by rule: AttemptRule) {
    selected = attempts
    guard rule != .all, attempts.count > 1 else { return }
    let latest = attempts.compactMap(\.grade).possiblyLatest.map(\.submission)
    let candidates = attempts.filter { rule == .best || latest.contains($0.grade?.submission ?? "") }
    guard var chosen = candidates.max(by: { ($0.result ?? -1) <= ($1.result ?? -1) }) else { return }

    let others = attempts.filter {
      $0.result != chosen.result && $0.grade?.hasLabFiles == true && !$0.isNumbered(before: chosen)
    }
    if rule == .latest, candidates.contains(where: { $0.result != chosen.result }) {
      conflict = "cannot tell which is the latest of \(listed(candidates.map(\.summary)))"
    } else {
      chosen.remarks.append("the \(rule.rawValue) of \(attempts.count) submissions counts")
      if rule == .latest, !others.isEmpty {
        inference = "\(chosen.summary) counts, instead of \(listed(others.map(\.summary)))"
      }
    }
    selected = [chosen]
  }
}

extension [SubmissionGrade] {
  /// The attempts that are not known to be earlier than another.
  var possiblyLatest: [SubmissionGrade] {
    let last = filter { grade in !contains { grade.author.isBefore($0.author) } }
    // The orders of different sources can contradict each other.
    guard !last.isEmpty else { return self }
    // A report that was uploaded with the code is not a competing attempt.
    return last.contains(where: \.hasLabFiles) ? last.filter(\.hasLabFiles) : last
  }
}

extension SubmissionGrade {
  fileprivate var hasLabFiles: Bool { labs.contains { $0.state != .missing } }
}

extension Gradebook.Row {
  fileprivate var attempt: Attempt { grade?.author ?? Attempt(student: student) }

  fileprivate var summary: String {
    "\(grade?.submission ?? student) (\(result.map { "\($0.compact) %" } ?? "no mark"))"
  }

  fileprivate func isNumbered(before other: Self) -> Bool {
    attempt.hasSource(of: other.attempt) && attempt.number < other.attempt.number
  }
}
