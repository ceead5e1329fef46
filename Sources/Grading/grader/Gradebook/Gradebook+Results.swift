import Console

extension Gradebook {
  /// The result of one of a student's attempts, after the late penalty and with the manual points.
  func row(
    _ grade: SubmissionGrade, among attempts: [SubmissionGrade], of student: String, _ arrangements: Arrangements,
    _ manual: ManualPoints
  ) -> Row {
    func result(daysLate: Int) -> Double {
      manual.adjusting(settings.result(of: grade, with: manual, daysLate: daysLate))
    }

    let author = grade.author
    let grace = settings.late?.graceMinutes ?? 0
    let extensionDays = arrangements.extensionDays ?? 0
    // A file that replaces an upload which Canvas labels as late is late too.
    let isLabeled =
      author.isLate || attempts.map(\.author).contains { $0.isLate && !$0.hasSource(of: author) && $0.isBefore(author) }
    // The stated lateness is that of the latest attempt, and only an upper limit for the others.
    let stated = arrangements.lateness.days(graceMinutes: grace)
    let isEarlier = rule != .latest && stated ?? 0 > extensionDays && attempts.contains { author.isBefore($0.author) }
    let isKnown = isEarlier ? author.system == .canvas && !isLabeled : stated != nil || !isLabeled
    let overdue = (isEarlier ? nil : stated) ?? (isLabeled && grace == 0 ? 1 : 0)
    let days = max(0, overdue - extensionDays)

    var row = Row(student: student, grade: grade, daysLate: days, manual: manual)
    row.result = grade.reviewReason == nil ? result(daysLate: days) : nil
    guard isKnown else {
      if isLabeled { row.remarks.append("late") }
      guard row.result != nil, row.result != result(daysLate: .max) else { return row }
      row.latenessQuestion =
        isEarlier
        ? "the lateness of \(grade.submission) is not known; exclude all but one attempt with \"submissions\" in the settings"
        : "Canvas labels it LATE, but does not say how late; enter \"days late\" in \(ManualFile.name)"
      return row
    }
    row.remarks = [
      days == 0 ? nil : days == 1 ? "late" : "\(days) days late",
      !isEarlier && arrangements.lateness.days(graceMinutes: 0) ?? 0 > overdue ? "the grace period was applied" : nil,
      days < overdue ? "an extension of \(counted(extensionDays, "day")) was applied" : nil,
    ].compactMap(\.self)
    return row
  }
}
