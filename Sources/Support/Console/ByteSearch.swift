import Foundation

// The tools search every file of the course, and they are built without optimization, where the standard library's
// generic searches are slow. These compare UTF-8 bytes instead of characters.

extension String {
  /// The ranges at which a text occurs, without overlaps.
  package func byteRanges(of text: String) -> [Range<Index>] {
    var haystack = self
    var needle = text
    var offsets: [Int] = []
    haystack.withUTF8 { haystack in
      needle.withUTF8 { needle in
        guard let start = UnsafeRawPointer(haystack.baseAddress), let needleStart = needle.baseAddress, !needle.isEmpty
        else {
          return
        }
        let lastStart = haystack.count - needle.count
        var offset = 0
        while offset <= lastStart, let found = memchr(start + offset, Int32(needle[0]), lastStart - offset + 1) {
          offset = UnsafeRawPointer(found) - start
          let isMatch = memcmp(found, needleStart, needle.count) == 0
          if isMatch { offsets.append(offset) }
          offset += isMatch ? needle.count : 1
        }
      }
    }
    return offsets.map { offset in
      let start = utf8.index(startIndex, offsetBy: offset)
      return start..<utf8.index(start, offsetBy: text.utf8.count)
    }
  }
}

extension StringProtocol {
  /// Whether a text occurs in it.
  package func containsBytes(_ text: String) -> Bool { !String(self).byteRanges(of: text).isEmpty }
}
