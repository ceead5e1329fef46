import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

@Suite("Warnings between builds", .deadline)
struct WarningCacheTests {
  @Test("a warning survives a build that compiles nothing, and any edit recompiles its file")
  func keepsWarnings() throws {
    let objects = ["build/M.build/A.swift.o", "build/M.build/B.swift.o"]
    try withCheckout(of: objects) { checkout in
      let cache = WarningCache(module: .init(name: "M", path: "Labs/M"), folder: BuildFolder(checkout.url("build")))
      let log = """
        /p/Labs/M/A.swift:3:5: warning: unused [#no-usage]
         3 | term.next
           |   `- warning: unused [#no-usage]
        /p/Labs/M/A.swift:3:5: warning: unused [#no-usage]
        /p/Sources/C.swift:1:1: warning: deprecated
        """
      // `prepare` is called before a build, and `record` after it. Both take the module's sources, by file name.
      try cache.record(CompilerOutput(log, of: "/p"), for: [:])

      cache.prepare(for: [:])
      try cache.record(CompilerOutput("", of: "/p"), for: [:])
      #expect(cache.warnings.map(\.text) == ["Labs/M/A.swift:3: warning: unused"])
      #expect(objects.map(checkout.exists) == [true, true])

      cache.prepare(for: ["B.swift": Data()])
      #expect(cache.warnings.isEmpty && objects.map(checkout.exists) == [false, true])
    }
  }
}
