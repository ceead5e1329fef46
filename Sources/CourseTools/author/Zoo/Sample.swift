import Console

/// Selects every `every`th element of a list, starting at offset `from`. The samples for all offsets together cover the
/// whole list.
struct Sample: Equatable {
  let every: Int
  let from: Int

  init(every: Int, from: Int = 0) {
    self.every = every
    self.from = from
  }

  /// Parses `10` or `10:3`; nil if the text is invalid.
  init?(parsing text: String) {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    guard parts.count <= 2, let every = Int(parts[0]), every > 0 else { return nil }
    guard let from = parts.count == 2 ? Int(parts[1]) : 0, (0..<every).contains(from) else { return nil }
    self.init(every: every, from: from)
  }

  func select<Element>(_ list: [Element]) -> [Element] {
    stride(from: from, to: list.count, by: every).map { list[$0] }
  }
}

extension Arguments {
  /// The value of `--sample`.
  func sample(of noun: String) throws -> Sample? {
    try text("--sample").map { text in
      guard let sample = Sample(parsing: text) else {
        throw CommandError.usage(
          "--sample must be K (every Kth \(noun)) or K:k (starting at offset k, where k < K), not \"\(text)\"")
      }
      return sample
    }
  }
}
