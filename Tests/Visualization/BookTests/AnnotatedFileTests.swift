import TestTraits
import Testing

@testable import book

/// The website shows a source file as passages, each of which is a comment and the code below it.
@Suite("Annotated files", .deadline)
struct AnnotatedFileTests {
  private let file = AnnotatedFile(
    path: "Sources/Votes/Vote.swift",
    text: """
      import Vocabulary

      /// A vote.
      struct Vote {
        /// Whether it counts.
        var counts: Bool {
          // hole 1.1: return false
          /// Once.
          true
          // end of hole 1.1
        }

        // MARK: Counting

        /// Counts it.
        func count() {}
      }
      """)

  @Test("a comment is paired with the code below it, unless it is in a hole, and hole markers are omitted")
  func passages() {
    #expect(file.passages.map(\.comment) == [["A vote."], ["Whether it counts."], ["Counts it."]])
    #expect(file.passages.map(\.title) == [nil, nil, "Counting"])
    #expect(file.passages[1].code == ["  var counts: Bool {", "    /// Once.", "    true", "  }"])
    #expect(file.passages[1].holes == [AnnotatedFile.Hole(number: "1.1", lines: 1..<3)])
    #expect(file.passages[1].lines == 6..<12)
    #expect(file.passages.map(\.declaration) == ["Vote", "counts", "count"])
  }
}
