import Console
import TestTraits
import Testing

@Suite("Searching by bytes", .deadline)
struct ByteSearchTests {
  @Test(
    "it finds the same matches as a search by characters",
    arguments: [("", "a"), ("ab", "abc"), ("aaaaa", "aa"), ("aab§ab", "ab"), ("†\u{0}§†", "†"), ("abc", "abc")])
  func ranges(text: String, pattern: String) {
    #expect(text.byteRanges(of: pattern) == text.ranges(of: pattern))
  }

  @Test(
    "lines end at a line feed, with or without a carriage return",
    arguments: [("", []), ("\n", [""]), ("§\r\n\r\nb", ["§", "", "b"]), ("a\rb\n\u{301}c\n", ["a\rb", "\u{301}c"])])
  func lines(text: String, expected: [String]) {
    #expect(text.lines.map(String.init) == expected)
  }
}
