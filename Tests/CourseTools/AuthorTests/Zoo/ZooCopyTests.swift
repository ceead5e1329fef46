import Console
import Course
import CourseTestSupport
import Foundation
import KnownBugs
import TestTraits
import Testing

@Suite("The copy of the package in which bugs are tested", .deadline)
struct ZooCopyTests {
  /// Creates text files and binary files at these paths, and returns the paths that the copy contains.
  private func copiedFiles(text: [String], binary: [String]) throws -> [String] {
    try withCheckout(of: []) { checkout in
      for path in ["Package.swift"] + text + binary { try checkout.write("// Café\n", to: path) }
      for path in binary { try Data([0x80, 0x00, 0xC0]).write(to: checkout.url(path)) }
      let copy = try Zoo(lesson: Lesson.all[0], checkout: checkout).copy()
      return (text + binary).filter(copy.exists)
    }
  }

  @Test("build products are left out, and sources and resources are copied")
  func buildProducts() throws {
    let needed = ["Sources/A/A.swift", "Sources/A/help.txt", "Tests/B/Package.swift"]
    let copied = try copiedFiles(
      text: needed + ["Tests/B/.build/runner.swift", "Tests/B/B.swift~"],
      binary: ["Tests/B/.build/build.db", "Tests/B/__pycache__/compare.pyc", "Tests/B/client", "Sources/Thumbs.db"])
    #expect(copied == needed)
  }

  @Test("a Swift file that is not UTF-8 is an error")
  func unreadableSource() {
    let error = #expect(throws: CommandError.self) { try copiedFiles(text: [], binary: ["Sources/A/A.swift"]) }
    #expect(String(describing: error).contains("cannot read Sources/A/A.swift"))
  }

  @Test("a copy's file is rewritten only if its text has changed")
  func writesOnlyChanges() throws {
    try withCheckout(of: ["A.swift"]) { checkout in
      func inode() throws -> Int? {
        try FileManager.default.attributesOfItem(atPath: checkout.url("A.swift").path)[.systemFileNumber] as? Int
      }
      let originalInode = try #require(try inode())
      try checkout.writeIfChanged("", to: "A.swift")
      #expect(try inode() == originalInode)
      try checkout.writeIfChanged("edited", to: "A.swift")
      #expect(try checkout.text(of: "A.swift") == "edited")
    }
  }
}
