/// A pattern of `KEYS` and `SCAN`: `*`, `?`, classes such as `[^a-c]`, and `\` before a literal byte.
struct Glob {
  let pattern: [UInt8]

  private static let star = UInt8(ascii: "*"), backslash = UInt8(ascii: "\\")

  /// Whether a key matches. Each comparison decrements `steps`, and matching stops when it is exhausted.
  func matches(_ key: [UInt8], steps: inout Int) -> Bool {
    // As in Redis, `*` is the only pattern with a wildcard that matches the empty key.
    if pattern.count == 1, pattern[0] == Self.star { return true }
    if key.isEmpty { return pattern.isEmpty }
    var (place, matched) = (0, 0)
    // Only the most recent star ever needs to backtrack, so no recursion is needed.
    var retry: (place: Int, matched: Int)?
    while matched < key.count, steps >= 0 {
      steps -= 1
      if place < pattern.count, pattern[place] == Self.star {
        place += 1
        retry = (place, matched)
      } else if place < pattern.count, let next = element(at: place, matches: key[matched], steps: &steps) {
        (place, matched) = (next, matched + 1)
      } else if let star = retry {
        (place, matched) = (star.place, star.matched + 1)
        retry = (place, matched)
      } else {
        return false
      }
    }
    steps -= pattern.count - place
    return matched == key.count && pattern[place...].allSatisfy { $0 == Self.star }
  }

  /// The position after the pattern element at `place`, or nil if that element does not match the byte.
  private func element(at place: Int, matches byte: UInt8, steps: inout Int) -> Int? {
    switch pattern[place] {
    case UInt8(ascii: "?"): return place + 1
    case UInt8(ascii: "["):
      let (isMatch, end) = characterClass(at: place + 1, matches: byte)
      steps -= end - place
      return isMatch ? end : nil
    case Self.backslash where place + 1 < pattern.count: return pattern[place + 1] == byte ? place + 2 : nil
    case let literal: return literal == byte ? place + 1 : nil
    }
  }

  /// A class that is never closed ends with the pattern.
  private func characterClass(at start: Int, matches byte: UInt8) -> (isMatch: Bool, end: Int) {
    let isNegated = start < pattern.count && pattern[start] == UInt8(ascii: "^")
    var (place, isMember) = (isNegated ? start + 1 : start, false)
    while place < pattern.count, pattern[place] != UInt8(ascii: "]") {
      var (low, high, length) = (pattern[place], pattern[place], 1)
      if low == Self.backslash, place + 1 < pattern.count {
        (low, high, length) = (pattern[place + 1], pattern[place + 1], 2)
      } else if place + 2 < pattern.count, pattern[place + 1] == UInt8(ascii: "-") {
        (high, length) = (pattern[place + 2], 3)
      }
      isMember = isMember || (min(low, high) <= byte && byte <= max(low, high))
      place += length
    }
    return (isMember != isNegated, min(place + 1, pattern.count))
  }
}
