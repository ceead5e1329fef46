/// What the heading of a column for marks states about its assignment.
struct ResultHeading {
  /// The heading without what a gradebook adds to an assignment's title.
  private(set) var title: String
  /// The maximum, as it is written.
  private(set) var maximum: String?
  /// Whether the column evidently has its own maximum, so that percentages would be wrong.
  private(set) var needsMaximum = true
  /// False for letter grades, text, and pass or fail.
  private(set) var takesPoints = true
  /// Whether Blackboard, Brightspace or Moodle's gradebook wrote it.
  private(set) var isFromGradebook = true

  init(_ heading: String) {
    let heading = heading.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    title = heading.canvasAssignment ?? heading
    if let brightspace = heading.wholeMatch(of: /(?i)(.+?) (Points Grade|Text Grade|Scheme Symbol) ?(<.*>)?/) {
      title = String(brightspace.1)
      maximum = Self.maximum(in: String(brightspace.3 ?? ""))
      takesPoints = brightspace.2.key == "pointsgrade" && !heading.contains(/(?i)<(Pass|Select|Formula|Calculated)/)
    } else if let blackboard = heading.wholeMatch(of: /(?i)(.+?) ?\[Total Pts: ?(?:up to )?(\d(?:[\d., ]*\d)?)?(.*)/) {
      title = String(blackboard.1)
      maximum = blackboard.2.map(String.init)
      takesPoints = blackboard.3.words.first != "text"
    } else if let moodle = heading.wholeMatch(of: /[^:]+: (.+) \((Real|Letter)\)/) {
      takesPoints = moodle.2 == "Real"
      if takesPoints { title = String(moodle.1) }
    } else {
      isFromGradebook = false
      maximum = Self.maximum(in: heading)
      // A bare number, as in "Lab 1 (20)" or a translated "[Total Pts: 20 Score]", may or may not be the maximum.
      let number =
        heading.firstMatch(of: /[(\[](?:0 ?[-–] ?)?(\d{1,3})(?:[.,]\d+)?[)\]]/)
        ?? heading.firstMatch(of: /[\[<].*?: ?\D*(\d+)/) ?? heading.firstMatch(of: /\/ ?(\d{1,3})$/)
      needsMaximum = heading.key.hasSuffix("real") || number.map { $0.1 != "100" } == true
    }
  }

  /// The number in "MaxPoints:20", "out of 20", "Lab 1 /20" or "(20 pts)".
  private static func maximum(in heading: String) -> String? {
    let labeled = /(?i)(?:\bmax(?:imum|\.)? ?(?:points|pts|score)?|\bout of|\D\/) ?[:=]? ?(\d(?:[\d., ]*\d)?)/
    let withUnit = /(?i)(?:[(\[]|[-,:] )(\d[\d.,]*) ?(?:points|pts|marks)/
    return (heading.firstMatch(of: labeled.wordBoundaryKind(.simple)) ?? heading.firstMatch(of: withUnit)).map {
      String($0.1)
    }
  }
}
