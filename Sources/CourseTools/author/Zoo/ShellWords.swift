extension StringProtocol {
  /// Splits a command line into arguments as a shell does, honoring quotes and backslashes.
  var shellWords: [String] {
    var words: [String] = []
    var word: String?
    var quote: Character?
    var isEscaped = false
    for character in self {
      switch character {
      case _ where isEscaped:
        word = (word ?? "") + [character]
        isEscaped = false
      case "\\" where quote != "'": isEscaped = true
      case "'" where quote != "\"", "\"" where quote != "'":
        quote = quote == nil ? character : nil
        word = word ?? ""
      case _ where character.isWhitespace && quote == nil:
        words += word.map { [$0] } ?? []
        word = nil
      default: word = (word ?? "") + [character]
      }
    }
    return words + (word.map { [$0] } ?? [])
  }
}
