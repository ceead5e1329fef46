import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import demo

@Suite("The demo's JSON output", .deadline)
struct DocumentTests {
  @Test("every line is a JSON document, and the last one is the verdict")
  func writesDocuments() throws {
    let options = try Options(parsing: ["--story", "crash", "--format", "json"])
    let output = CapturedOutput()
    let passed = try DemoRunner(options, on: output.terminal).run(as: .json)
    let documents = try output.standardOutput.split(separator: "\n").map { line in
      try #require(try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any])
    }
    #expect(passed)
    #expect(documents.count > 10)
    #expect(documents.allSatisfy { $0["kind"] is String && $0["milliseconds"] is Double && $0["text"] is String })
    #expect(documents.last?["isGood"] as? Bool == true)
  }
}
