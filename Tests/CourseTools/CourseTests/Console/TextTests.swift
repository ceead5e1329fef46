import Console
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Text formatting", .deadline)
struct TextTests {
  @Test("words wrap at the last column, with a hanging indent")
  func wraps() {
    #expect("one two three four".wrapped(to: 12, after: "1. ") == "1. one two\n   three\n   four")
    #expect("one two".wrapped(to: 7) == "one two")
    #expect("one two".wrapped(to: 6) == "one\ntwo")
    #expect("".wrapped(after: "- ") == "- ")
  }

  @Test("long words and commands are not split")
  func keepsCommands() {
    #expect("a incomprehensible b".wrapped(to: 5) == "a\nincomprehensible\nb")
    #expect("run `swift run lab`, then".wrapped(to: 12) == "run\n`swift run lab`,\nthen")
    #expect("a ` b".wrapped(to: 80) == "a ` b")
  }

  @Test("lines end with LF or CRLF")
  func splits() {
    #expect("a\r\nb\n\r\nc".lines == ["a", "b", "", "c"])
    #expect("a\r\n".lines == ["a"])
    #expect("a\r\nb\n".withLineFeeds == "a\nb\n")
  }

  @Test("surrounding white space is trimmed")
  func trims() {
    #expect(" \t a b \n".trimmed == "a b")
    #expect("  a ".withoutTrailingSpace == "  a")
    #expect("  ".trimmed.isEmpty)
  }

  @Test("paragraphs, options and lists are rewrapped for a narrow terminal, and commands are not")
  func reflows() {
    #expect("one two three\nfour\n\nfive".reflowed(to: 10) == "one two\nthree four\n\nfive")
    #expect(
      "  --a  one two\n       six\n  --b  ten".reflowed(to: 12) == "  --a  one\n       two\n       six\n  --b  ten")
    #expect("  - see: swift run lab demo 1".reflowed(to: 12) == "  - see:\n    swift run lab demo 1")
    #expect("Example:\n  swift run lab demo 1".reflowed(to: 12) == "Example:\n  swift run lab demo 1")
  }
}
