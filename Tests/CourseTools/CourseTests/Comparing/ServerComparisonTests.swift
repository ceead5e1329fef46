import Console
import Course
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import lab

@Suite("Comparing the servers of two lessons", .deadline)
struct ServerComparisonTests {
  private let checkout = Checkout.repository

  private func compare(_ earlier: Int, _ later: Int) throws -> ServerComparison {
    try ServerComparison(
      from: try Lesson.named(String(earlier)), to: try Lesson.named(String(later)), in: checkout)
  }

  @Test("each lesson's server adds little to the previous one", arguments: [(1, 2, 45), (2, 4, 60), (4, 5, 100)])
  func stepsAreSmall(earlier: Int, later: Int, maxAddedLines: Int) throws {
    let comparison = try compare(earlier, later)
    #expect(
      comparison.added <= maxAddedLines, "\(comparison.earlier) to \(comparison.later) adds \(comparison.added) lines")
    #expect(!comparison.lines.contains { $0.contains("//") })
  }

  @Test("the comparison shows added and removed lines, and collapses unchanged ones")
  func showsChanges() throws {
    let lines = try compare(1, 2).lines
    #expect(lines.contains("- public struct ElectingServer: RaftServer {"))
    #expect(lines.contains("+ public struct ReplicatingServer: ReplicatedLog {"))
    #expect(lines.contains("…"))
  }

  @Test("without the reference solutions, the student's servers are compared")
  func comparesStudentServers() throws {
    let serverFiles = ["Labs/1-LeaderElection/ElectingServer.swift", "Labs/2-LogReplication/ReplicatingServer.swift"]
    try withCheckout(of: serverFiles) { checkout in
      let comparison = try ServerComparison(from: Lesson.all[0], to: Lesson.all[1], in: checkout)
      #expect([comparison.earlier, comparison.later] == serverFiles)
    }
  }

  @Test("a lesson without its own server type is rejected")
  func rejectsLessonWithoutServer() {
    #expect(throws: CommandError.self) { try compare(3, 4) }
  }
}
