/// Finds the usernames in Blackboard's file names, `TITLE_USERNAME_attempt_DATE`.
///
/// The title and the username, together called the stem, may both contain underscores. All stems of an assignment are
/// split after the same title, so different stems never become one student.
struct BlackboardNames {
  /// The username in each stem.
  private(set) var usernames: [String: String] = [:]
  /// The possible usernames in the stems that neither the roster nor the other stems decide.
  private(set) var ambiguous: [String: [String]] = [:]

  /// The parts of a stem between its underscores.
  private typealias Parts = [Substring]

  /// - Parameter isListed: whether the roster has a username.
  init(stems: [String], isListed: (String) -> Bool = { _ in false }) {
    let parts = Set(stems).map { $0.split(separator: "_", omittingEmptySubsequences: false) }
    let assignments = Dictionary(grouping: parts) { $0[0] }.values
    for stems in assignments {
      // Keeping part of a title is harmless, but dropping part of a username could produce someone else's.
      let isCautious = assignments.count > 1 || Self.hasEvidentTitle(stems)
      split(stems, after: isCautious ? 1 : Self.maxTitleLength(of: stems))
      split(stems, by: isListed)
    }
  }

  /// Chooses the title that leaves usernames from the roster, if there is one.
  private mutating func split(_ stems: [Parts], by isListed: (String) -> Bool) {
    let maxLength = Self.maxTitleLength(of: stems)
    let candidates = (1...maxLength).map { length in
      (length: length, listed: stems.count { isListed(Self.username(in: $0, after: length)) })
    }.filter { $0.listed > 0 || $0.length == 1 && Self.hasEvidentTitle(stems) }
    guard let first = candidates.first else {
      // These may be several assignments whose titles start alike, such as `Lab_1_Monday` and `Lab_1_Friday`.
      let assignments = Dictionary(grouping: stems.filter { $0.count > maxLength + 1 }) { $0[maxLength] }.values
      for stems in assignments where stems.count > 1 { split(stems, by: isListed) }
      return
    }
    split(stems, after: first.length)
    let alternatives = candidates.filter { $0.listed >= first.listed }
    guard alternatives.count > 1 else { return }
    for stem in stems {
      ambiguous[stem.joined(separator: "_")] = alternatives.map { Self.username(in: stem, after: $0.length) }
    }
  }

  private mutating func split(_ stems: [Parts], after length: Int) {
    for stem in stems { usernames[stem.joined(separator: "_")] = Self.username(in: stem, after: length) }
  }

  private static func username(in stem: Parts, after length: Int) -> String { stem[length...].joined(separator: "_") }

  /// The number of leading parts that all stems share, short of a whole stem.
  private static func maxTitleLength(of stems: [Parts]) -> Int {
    stems.map { zip($0.dropLast(), stems[0]).prefix { $0 == $1 }.count }.min() ?? 1
  }

  /// Whether a single stem starts with words that are separated by spaces. Such a title rarely has underscores too.
  private static func hasEvidentTitle(_ stems: [Parts]) -> Bool {
    stems.count == 1 && stems[0].dropLast().lastIndex { $0.contains(" ") } == 0
  }
}

extension Attempt {
  /// The stem in the name of this attempt's submission; nil unless it is from Blackboard. The grader may have added
  /// folders or a digest to the name.
  func blackboardStem(in name: String) -> String? {
    guard hasUsername else { return nil }
    let separators = name.ranges(of: "_attempt_")
    let separator = separators.first {
      name[$0.upperBound...].filter { $0 != "-" }.drop { $0 == "0" }.hasPrefix("\(number)")
    }
    let stem = separator.flatMap { name[..<$0.lowerBound].split(separator: "/").last }
    return stem.flatMap { $0.contains("_") ? String($0) : nil }
  }
}
