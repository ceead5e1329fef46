import Console

/// The subset of the submissions that one of several machines grades.
struct Shard: Equatable, Sendable {
  /// The shard's number, starting at 1.
  let number: Int
  /// The total number of shards.
  let count: Int

  /// Parses a shard such as `2/8`.
  init(_ text: String) throws {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
    guard parts.count == 2, let number = parts[0], let count = parts[1], (1...10_000).contains(count),
      (1...count).contains(number)
    else { throw CommandError.usage("--shard requires a shard number and a count, such as 2/8, not \"\(text)\"") }
    self.number = number
    self.count = count
  }

  /// Returns this shard's elements. Every element belongs to exactly one shard.
  func part<Element>(of all: [Element]) -> [Element] {
    stride(from: number - 1, to: all.count, by: count).map { all[$0] }
  }
}
