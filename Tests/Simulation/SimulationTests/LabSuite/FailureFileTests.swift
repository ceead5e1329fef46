import Foundation
import TestTraits
import Testing

@testable import LabSuite

@Suite("Files saved by failing tests", .deadline)
struct FailureFileTests {
  @Test("a later scenario does not overwrite the trace or recording of a failed scenario")
  func laterScenarios() throws {
    let testName = UUID().uuidString
    let folder = FileManager.default.temporaryDirectory.appending(path: testName)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let trace = folder.appending(path: "trace")
    for (scenario, suffix) in [("first", ""), ("second", "-2")] {
      #expect(FailureFiles.suffix(for: testName) == suffix)
      try Data(scenario.utf8).write(to: trace)
      FailureFiles.save(trace.path, of: testName)
    }
    try Data("passes".utf8).write(to: trace)
    let savedTraces = try (0...1).map { try String(contentsOfFile: "\(trace.path).\($0)", encoding: .utf8) }
    #expect(savedTraces == ["first", "second"])
  }
}
