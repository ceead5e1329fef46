import Console

/// The comment that introduces a module. It begins with "The Name module", and names the files to start with.
struct ModuleOverview {
  let file: AnnotatedFile
  let passage: AnnotatedFile.Passage

  /// Returns nil if the file does not begin with an overview.
  init?(in file: AnnotatedFile) {
    guard let first = file.passages.first, first.comment.first?.contains(/^The \w+ module\b/) == true else {
      return nil
    }
    self.file = file
    passage = first
  }

  /// The names of the files to read first, in order. "Below" and "this file" refer to the overview's own file.
  var firstFiles: [String] {
    let paragraphs = passage.comment.split(separator: "").map { $0.joined(separator: " ") }
    let advice = paragraphs.lazy.compactMap { $0.firstMatch(of: /Start with .*/)?.0 }.first ?? ""
    return advice.matches(of: /([\w+]+\.swift)|below|this file/).map { $0.1.map(String.init) ?? file.name }
  }
}
