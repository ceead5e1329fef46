import Console

/// Tells the instructor what the gradebook had to infer about attempts: whose they are, and which is the latest.
struct AttemptReport {
  let gradebook: Gradebook

  /// The headings and items of its lists.
  var lists: [(heading: String, items: [String])] {
    typealias Owner = ManualAssignment.Owner
    let entriesWithNamesake = gradebook.entries.filter { $0.author.hasNamesake == true && $0.match != .ignored }
    let namesakes = Dictionary(grouping: entriesWithNamesake) { entry in
      entry.students.isEmpty ? [Owner(entry.author)] : Set(entry.students.map(Owner.student))
    }.values
    let joined = namesakes.filter { $0.count > 1 }.map { listed($0.map(\.name)) }
    let separate = namesakes.filter { $0.count == 1 && gradebook.roster == nil }.map { $0[0].name }
    let inferred = gradebook.choices.compactMap { student, choice in choice.inference.map { "\(student): \($0)" } }
    let exclusion =
      "exclude one with \(gradebook.roster == nil ? "a --roster and " : "")"
      + #""submissions": { "NAME": null } in the settings"#
    let needsReview = gradebook.choices.contains { $0.choice.conflict != nil || $0.choice.inference != nil }
    return [
      ("Equal names, counted as attempts of one student", joined.sorted()),
      (
        "Equal names, kept as different students; if they are attempts, add --attempts latest or a --roster",
        separate.sorted()
      ),
      ("The latest attempt was inferred from file dates or the order of your commands; review these", inferred),
      ("To choose between attempts yourself", needsReview ? ["Pass --attempts best, or \(exclusion)."] : []),
    ]
  }
}
