import Console

/// The running text of an article: its paragraphs, list items and table rows, without code, transcripts or solutions.
struct Prose {
  struct Paragraph {
    /// What follows the section's ID in the paragraph's ID.
    let suffix: String
    /// The bold text with which the paragraph begins, or the question that it answers.
    var opening = ""
    /// The rest of the paragraph.
    var text = ""
  }

  /// A heading and the paragraphs up to the next one, or a table row that defines a term.
  struct Section {
    let id: String
    var title = ""
    var paragraphs: [Paragraph] = []
    /// Whether the section contains the page's spoiler warning, or follows it.
    var isSpoiler = false
  }

  /// The article's HTML, in which every paragraph has an ID, so that a search result can link to it.
  private(set) var html = ""
  /// The first section is the text under the page's title. Its ID and title are empty.
  private(set) var sections = [Section(id: "")]
  /// The table rows that have an ID of their own.
  private(set) var definitions: [Section] = []

  /// The beginnings of the tags whose elements are not running text.
  private static let omitted = [
    "pre", "script", "svg", "nav", "section class=\"passage", "details class=\"solution", "details class=\"hunt",
  ]
  /// The tags that can occur within a paragraph. Any other tag ends it.
  private static let inline: Set = ["a", "b", "code", "em", "i", "img", "kbd", "span", "strong", "td", "th"]

  /// The tag that began the text that is being read.
  private var block: HTMLTag?
  private var paragraph = Paragraph(suffix: "")
  /// Whether text goes to the paragraph's `opening`.
  private var isInOpening = false
  /// Whether the paragraph has a word outside its links. A mere list of links explains nothing.
  private var hasOwnWords = false
  private var paragraphCounts: [String: Int] = [:]
  /// The current table's column headings, which are the cells of its first row.
  private var columns: [String] = []
  /// The current row's cells before the one that is being read.
  private var cells: [String] = []
  /// The questions that precede a fold of answers, and have not been answered yet.
  private var questions: ArraySlice<Paragraph> = []

  private var section: Section {
    get { sections[sections.count - 1] }
    set { sections[sections.count - 1] = newValue }
  }

  init(of source: String) {
    var tags = HTMLTag.all(in: source)[...]
    var copied = source.startIndex
    while let tag = tags.popFirst() {
      if Self.omitted.contains(where: { tag.content.utf8.starts(with: $0.utf8) }) {
        tags.removeContent(of: tag)
        continue
      }
      if !Self.inline.contains(tag.name), let id = beginBlock(at: tag) {
        html += "\(source[copied..<tag.end]) id=\"\(id)\""
        copied = tag.end
      }
      if block != nil { readText(after: tag) }
    }
    html += source[copied...]
  }

  /// Ends the current block and begins the next. Returns the ID to give to the tag, if it needs one.
  private mutating func beginBlock(at tag: HTMLTag) -> String? {
    endBlock()
    if tag.name == "table" { columns = [] }
    if tag.content == "p class=\"warning\">" { section.isSpoiler = true }
    if tag.name == "summary", tag.following == "Answers" {
      questions = section.paragraphs[...]
      section.paragraphs = []
    }
    guard !tag.isClosing, tag.isHeading || ["p", "li", "tr"].contains(tag.name) else { return nil }
    block = tag
    paragraph = Paragraph(suffix: "")
    hasOwnWords = false
    cells = []
    guard !tag.isHeading, tag.id == nil else { return nil }
    paragraphCounts[section.id, default: 0] += 1
    paragraph = Paragraph(suffix: "\(section.id.isEmpty ? "" : "-")p\(paragraphCounts[section.id, default: 0])")
    return section.id + paragraph.suffix
  }

  private mutating func readText(after tag: HTMLTag) {
    switch (tag.name, tag.isClosing) {
    case ("strong", false): isInOpening = block?.name != "tr" && paragraph.opening.isEmpty && paragraph.text.isEmpty
    case ("strong", true): isInOpening = false
    case ("td", true), ("th", true):
      cells.append(paragraph.text.trimmed)
      paragraph.text = ""
    default: break
    }
    if isInOpening { paragraph.opening += tag.following.unescaped } else { paragraph.text += tag.following.unescaped }
    hasOwnWords = hasOwnWords || (tag.name != "a" || tag.isClosing) && tag.following.contains(where: \.isLetter)
  }

  private mutating func endBlock() {
    guard let tag = block else { return }
    block = nil
    if let id = tag.id, tag.isHeading {
      sections.append(Section(id: id, title: paragraph.text, isSpoiler: section.isSpoiler))
    } else if tag.name == "tr" {
      endRow(id: tag.id)
    } else if !tag.isHeading, hasOwnWords {
      if let question = questions.popFirst() {
        paragraph.text = paragraph.opening + paragraph.text
        paragraph.opening = question.opening + question.text
      }
      section.paragraphs.append(paragraph)
    }
  }

  /// A row is quoted without its table, so each cell is labeled with its column's heading.
  private mutating func endRow(id: String?) {
    if columns.isEmpty {
      columns = cells
    } else if let id, let term = cells.first {
      let meaning = Paragraph(suffix: "", text: cells.dropFirst().joined(separator: " · "))
      definitions.append(Section(id: id, title: term, paragraphs: [meaning], isSpoiler: section.isSpoiler))
    } else if hasOwnWords {
      let labeled = zip(columns, cells).filter { !$1.isEmpty }.map { $0.isEmpty ? $1 : "\($0): \($1)" }
      section.paragraphs.append(Paragraph(suffix: paragraph.suffix, text: labeled.joined(separator: " · ")))
    }
  }
}
