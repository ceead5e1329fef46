/// A pattern of `KEYS` and `SCAN`: `*`, `?`, classes such as `[^a-c]`, and `\` before a literal byte.
struct Glob {
  let pattern: [UInt8]

  private static let star = UInt8(ascii: "*"), backslash = UInt8(ascii: "\\")

  /// Whether a key matches. Each comparison decrements `steps`, and matching stops when it is exhausted.
  func matches(_ key: [UInt8], steps: inout Int) -> Bool {
    // As in Redis, `*` is the only pattern with a wildcard that matches the empty key.
    if pattern.count == 1, pattern[0] == Self.star { return true }
    if key.isEmpty { return pattern.isEmpty }
    var index = 0
    var matched = 0
    // Only the most recent star ever needs to backtrack, so no recursion is needed.
    var retry: (index: Int, matched: Int)?
    while matched < key.count, steps >= 0 {
      steps -= 1
      if index < pattern.count, pattern[index] == Self.star {
        index += 1
        retry = (index, matched)
      } else if index < pattern.count, let next = element(at: index, matches: key[matched], steps: &steps) {
        index = next
        matched += 1
      } else if let star = retry {
        index = star.index
        matched = star.matched + 1
        retry = (index, matched)
      } else {
        return false
      }
    }
    steps -= pattern.count - index
    return matched == key.count && pattern[index...].allSatisfy { $0 == Self.star }
  }

  /// The position after the pattern element at `index`, or nil if that element does not match the byte.
  private func element(at index: Int, matches byte: UInt8, steps: inout Int) -> Int? {
    switch pattern[index] {
    case UInt8(ascii: "?"): return index + 1
    case UInt8(ascii: "["):
      let (isMatch, end) = characterClass(at: index + 1, matches: byte)
      steps -= end - index
      return isMatch ? end : nil
    case Self.backslash where index + 1 < pattern.count: return pattern[index + 1] == byte ? index + 2 : nil
    case let literal: return literal == byte ? index + 1 : nil
    }
  }

  /// A class that is never closed ends with the pattern.
  private func characterClass(at start: Int, matches byte: UInt8) -> (isMatch: Bool, end: Int) {
    let isNegated = start < pattern.count && pattern[start] == UInt8(ascii: "^")
    var index = isNegated ? start + 1 : start
    var isMember = false
    while index < pattern.count, pattern[index] != UInt8(ascii: "]") {
      var low = pattern[index]
      var high = pattern[index]
      var length = 1
      if low == Self.backslash, index + 1 < pattern.count {
        low = pattern[index + 1]
        high = pattern[index + 1]
        length = 2
      } else if index + 2 < pattern.count, pattern[index + 1] == UInt8(ascii: "-") {
        high = pattern[index + 2]
        length = 3
      }
      isMember = isMember || (min(low, high) <= byte && byte <= max(low, high))
      index += length
    }
    return (isMember != isNegated, min(index + 1, pattern.count))
  }
}
