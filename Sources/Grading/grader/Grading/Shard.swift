import Console

/// One part of all submissions, for one of several machines.
struct Shard: Equatable, Sendable {
  /// Which part it is, from 1 on.
  let number: Int
  /// How many parts there are.
  let count: Int

  /// Reads `2/8`.
  init(_ text: String) throws {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
    guard parts.count == 2, let number = parts[0], let count = parts[1], (1...10_000).contains(count),
      (1...count).contains(number)
    else { throw CommandError.usage("--shard is one part of several, as in 2/8, not \"\(text)\"") }
    (self.number, self.count) = (number, count)
  }

  /// The elements of this part. All parts together are all elements, each once.
  func part<Element>(of all: [Element]) -> [Element] {
    stride(from: number - 1, to: all.count, by: count).map { all[$0] }
  }
}
