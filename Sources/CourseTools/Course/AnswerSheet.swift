import Console

/// A student's answers file, divided by question. Students need not keep the template's layout, so this recognizes the
/// usual ways to number answers, and assumes that text without numbers answers everything.
struct AnswerSheet {
  /// The start of an answer, such as `## Question 2`, `**Q2:**` or `2.`.
  private struct Label {
    let numbers: [Int]
    /// A plain list item may also be a step of a schedule inside an answer.
    let isListItem: Bool
    let rest: String

    init?(_ line: String) {
      let pattern = /(?i)([#*_ (-]*)((?:question|answer|q|a)s? ?#?)?(\d+(?:(?:, | and | & )\d+)*)( ?[.:)*_–—-]+|)( .*|)/
      guard line.contains(where: \.isNumber), let match = line.trimmed.wholeMatch(of: pattern) else { return nil }
      let (_, markup, keyword, digits, punctuation, text) = match.output
      let isHeading = markup.contains("#") || markup.contains("**")
      guard isHeading || !punctuation.isEmpty || keyword != nil else { return nil }
      numbers = Set(digits.split { !$0.isNumber }.compactMap { Int($0) }).sorted()
      isListItem = !isHeading && (keyword == nil || (punctuation.isEmpty && !text.isEmpty))
      rest = String(text)
    }
  }

  /// More words than this before the first label are an answer, not a title and a name.
  private static let maxTitleWords = 20
  private static let placeholders: Set<String> = ["answer", "todo", "tbd"]

  private let questions: [Int: String]
  private var preamble: [String] = []
  private var sections: [Int: [String]] = [:]
  /// The numbers that have a label other than a list item.
  private let numbersWithHeading: Set<Int>
  /// Whether a label returns to a question that has an answer, so that some labels must be steps inside an answer.
  private var hasNestedList = false

  /// Divides the lines of a file. `questions` has the text of each question, by number.
  init(_ lines: [String], questions: [Int: String]) {
    let labels = lines.map { Label($0) }
    let numbersWithHeading = Set(labels.compactMap { $0 }.filter { !$0.isListItem }.flatMap(\.numbers))
    self.questions = questions
    self.numbersWithHeading = numbersWithHeading
    var current: [Int] = []
    for (line, label) in zip(lines, labels) {
      var text = line
      if let label, label.numbers.allSatisfy({ questions[$0] != nil }),
        !label.isListItem || numbersWithHeading.isDisjoint(with: label.numbers)
      {
        // A label such as `**A1:**` may follow the heading and the quotation of its question.
        let earlier = hasNestedList ? [] : label.numbers.flatMap { sections[$0, default: []] }
        if earlier.contains(where: { !$0.trimmed.isEmpty && !$0.hasPrefix(">") }) { hasNestedList = true }
        current = label.numbers
        text = label.rest
      }
      if current.isEmpty { preamble.append(text) }
      for number in current { sections[number, default: []].append(text) }
    }
  }

  /// The numbers of the questions without an answer, in ascending order.
  var unanswered: [Int] {
    let numbers = questions.keys.sorted()
    let wordCount = preamble.filter { !$0.trimmed.hasPrefix("#") }.flatMap(Self.words).count(where: Self.isContent)
    if numbersWithHeading.isEmpty, wordCount > (sections.isEmpty ? 0 : Self.maxTitleWords) { return [] }
    let open = numbers.filter { !isAnswered($0) }
    // The answers may form one list above or below an otherwise untouched template.
    guard let last = numbers.last, open.starts(with: numbers.dropLast()) else { return open }
    let listed = (preamble + sections[last, default: []]).flatMap { Label($0)?.numbers ?? [] }
    return listed == numbers ? [] : open
  }

  /// The answers without the quoted questions; nil if the file cannot be divided with confidence.
  var answers: WrittenAnswers? {
    let answered = questions.keys.filter(isAnswered)
    guard !hasNestedList, Set(unanswered + answered).count == questions.count else { return nil }
    var answers = WrittenAnswers(other: preamble.joined(separator: "\n").trimmed)
    for number in answered {
      let lines = sections[number, default: []]
      let quote = lines.prefix { $0.trimmed.isEmpty || $0.hasPrefix(">") }
      let isQuestion = quote.flatMap(Self.words) == Self.words(in: questions[number, default: ""])
      answers.byQuestion[number] = lines.dropFirst(isQuestion ? quote.count : 0).joined(separator: "\n").trimmed
    }
    return answers
  }

  private func isAnswered(_ number: Int) -> Bool {
    let lines = sections[number, default: []].map(\.trimmed).filter { !$0.isEmpty }
    var words = lines.flatMap(Self.words)
    if let question = words.firstRange(of: Self.words(in: questions[number, default: ""])) {
      words.removeSubrange(question)
    } else if lines.allSatisfy({ $0.hasPrefix(">") }), lines.joined().contains("?") {
      // A course update has reworded the question since the file was created.
      return false
    }
    return words.contains(where: Self.isContent)
  }

  private static func isContent(_ word: String) -> Bool { !placeholders.contains(word) }

  private static func words(in text: String) -> [String] {
    text.lowercased().split { !$0.isLetter && !$0.isNumber }.map { String($0) }
  }
}
