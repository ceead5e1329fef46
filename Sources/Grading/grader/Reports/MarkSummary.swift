import Console

/// The top of a feedback page: the mark, and the reasons why it is not higher.
struct MarkSummary {
  let grade: SubmissionGrade
  /// The gradebook rows of the students for whom the submission counts. Teammates can have different late penalties.
  let rows: [Gradebook.Row]
  let settings: GradeSettings

  var markText: String {
    guard grade.reviewReason == nil, !rows.areHeld else { return "no mark yet" }
    guard Set(rows.map(\.result)).count <= 1 else { return "Individual marks" }
    return "Mark: \((rows.first?.result ?? onTimeResult).compact) of 100"
  }

  var markup: Markup {
    """
    <p class="total">\(markText)</p>
    \(remarks + rows.filter { !$0.manual.comment.isEmpty }.map(comment))
    \(grade.labs.filter(\.counts).map(reasons))
    """
  }

  private var remarks: [Markup] { (weights + rows.flatMap(steps)).map { "<p class=\"remark\">\($0)</p>" } }

  private var onTimeResult: Double { settings.result(of: grade, daysLate: 0) }

  private var weights: [String] {
    let graded = settings.weights.filter { grade.labs.map(\.lesson).contains($0.key) }
    let weights = graded.sorted { $0.key < $1.key }.map { "\($1.compact) for lab \($0)" }
    return weights.isEmpty || grade.labs.count == 1 ? [] : ["The labs are weighted: \(listed(weights))."]
  }

  private func recipient(_ row: Gradebook.Row) -> String { rows.count > 1 ? " for \(row.student)" : "" }

  private func comment(for row: Gradebook.Row) -> Markup {
    "<p class=\"remark answers\"><b>Comment\(recipient(row)):</b> \(row.manual.comment)</p>"
  }

  /// The steps from the labs' mark to the student's.
  private func steps(for row: Gradebook.Row) -> [String] {
    let manual = row.manual
    let who = recipient(row)
    let answers = manual.answersText.map { "Written answers\(who): \($0)." }
    guard let result = row.result else { return [] }
    let earned = settings.result(of: grade, with: manual, daysLate: 0)
    let late = settings.result(of: grade, with: manual, daysLate: row.daysLate)
    var steps: [String] = []
    if let answers {
      let labs = (onTimeResult * Double(grade.of) / 100).compact
      steps.append("\(answers) With \(labs) of \(grade.of) points for the code, that makes \(earned.compact) of 100.")
    }
    if late < earned {
      steps.append(
        "Late penalty\(who): \((100 - 100 * late / earned).compact)% for \(counted(row.daysLate, "day")), which lowers"
          + " the mark from \(earned.compact) to \(late.compact) of 100.")
    }
    if let adjustment = manual.adjustmentText {
      steps.append("Adjustment\(who): \(adjustment), from \(late.compact) to \(result.compact) of 100.")
    }
    return steps + (rows.count > 1 ? ["Mark\(who): \(result.compact) of 100."] : [])
  }

  private func reasons(for lab: LabGrade) -> Markup {
    let isOnly = grade.labs.count(where: \.counts) == 1
    let causes = lab.causes
    let blocked = lab.blockedTests.count
    let shown = causes.prefix(isOnly ? 5 : 2)
    let notices =
      (lab.state == .graded ? [] : ["This lab: \(lab.outcome.excerpt(of: 400))."]) + lab.markNotices
      + (blocked == 0 ? [] : ["\(counted(blocked, "test")) failed after reaching an unfilled hole."])
    var items: [Markup] = notices.map { "<li>\($0)</li>" }
    if lab.shown?.result.mark != nil, let gap = lab.gap { items.append("<li>\(gap.text.withCodeSpans).</li>") }
    items += shown.map { cause -> Markup in
      """
      <li><a href="#\(lab.anchor(of: cause.example))">\(cause.title)</a>: \
      \((cause.example.headline ?? "").excerpt(of: 1200).singleLine.withCodeSpans)</li>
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
