import Console

/// The top of a feedback page: the mark, and the reasons why it is not higher.
struct MarkSummary {
  let grade: SubmissionGrade
  /// The gradebook rows of the students for whom the submission counts. Teammates can have different late penalties.
  let rows: [Gradebook.Row]
  let settings: GradeSettings

  var headline: String {
    guard grade.reviewReason == nil else { return "no mark yet" }
    guard grade.hasRubric else { return grade.total }
    let results = Set(rows.compactMap(\.result))
    return "Mark: \((results.count == 1 ? results.first ?? onTime : onTime).compact) of 100"
  }

  var markup: Markup {
    """
    <p class="total">\(headline)</p>
    \((weights + rows.compactMap(penalty)).map { "<p class=\"remark\">\($0)</p>" } as [Markup])
    \(grade.labs.filter(\.counts).map(reasons))
    """
  }

  private var onTime: Double { settings.result(of: grade, daysLate: 0) }

  private var weights: [String] {
    let weights = settings.weights.sorted { $0.key < $1.key }.map { "\($1.compact) for lab \($0)" }
    return weights.isEmpty ? [] : ["The labs are weighted: \(listed(weights))."]
  }

  private func penalty(of row: Gradebook.Row) -> String? {
    guard let result = row.result, result < onTime else { return nil }
    return "Late penalty\(rows.count > 1 ? " for \(row.student)" : ""): \((100 - 100 * result / onTime).compact)% for"
      + " \(counted(row.daysLate, "day")), which lowers the mark from \(onTime.compact) to \(result.compact) of 100."
  }

  private func reasons(for lab: LabGrade) -> Markup {
    let isOnly = grade.labs.count(where: \.counts) == 1
    let (causes, blocked) = (lab.causes, lab.blockedTests.count)
    let shown = causes.prefix(isOnly ? 5 : 2)
    let notices =
      (lab.state == .graded ? [] : ["This lab: \(lab.outcome.excerpt(of: 400))."]) + lab.markNotices
      + (blocked == 0 ? [] : ["\(counted(blocked, "test")) failed after reaching an unfilled hole."])
    var items: [Markup] = notices.map { "<li>\($0)</li>" }
    items += shown.map { cause -> Markup in
      """
      <li><a href="#\(lab.anchor(of: cause.example))">\(cause.title)</a>: \
      \((cause.example.headline ?? "").inOneLine.shortened(to: 160).withCodeSpans)</li>
      """
    }
    if causes.count > shown.count {
      items.append("<li>\(counted(causes.count - shown.count, "more cause")) below.</li>")
    }
    let title: Markup = isOnly ? "" : "<p class=\"remark\"><b>Lab \(lab.lesson): \(lab.score)</b></p>"
    return items.isEmpty ? "" : "\(title)<ul>\n\(items)\n</ul>"
  }
}

extension String {
  /// The escaped text, with the parts between backticks set as code.
  var withCodeSpans: Markup {
    split(separator: "`", omittingEmptySubsequences: false).enumerated().map { index, part -> Markup in
      index.isMultiple(of: 2) ? "\(String(part))" : "<code>\(String(part))</code>"
    }.joined()
  }
}
