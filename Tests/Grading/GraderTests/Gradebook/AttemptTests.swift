import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Submission authors and attempts", .deadline)
struct AttemptTests {
  /// `account` is the ID that the system gives the student, and `number` is higher for a later upload.
  @Test(
    "upload names from learning management systems are parsed",
    arguments: [
      ("alice", Attempt(student: "alice")),
      ("doejane_123_4567_submission", Attempt(student: "doejane", account: "123", number: 4567)),
      ("name_LATE_123_456_submission-2", Attempt(student: "name", account: "123", isLate: true, number: 456)),
      ("Jane Doe_123456_assignsubmission_file", Attempt(student: "Jane Doe", account: "123456")),
      ("Jane Doe_123456_assignsubmission_file_lab.1", Attempt(student: "Jane Doe", account: "123456")),
      ("Lab 1_jdoe_attempt_2026-12-01-12-30-59_lab", Attempt(student: "jdoe", number: 20_261_201_123_059)),
      ("Lab 1_jdoe_attempt_2026-12-01-12-30-59", Attempt(student: "jdoe", number: 20_261_201_123_059)),
      ("roe_123_4567_x_9_assignsubmission_file", Attempt(student: "roe", account: "123", number: 4567)),
      ("roe_12_45_x_999_999_y", Attempt(student: "roe_12_45_x_999_999_y")),
      ("Lab_roe_attempt_2026-12-01_bob_attempt_2027-01-01", Attempt(student: "roe", number: 20_261_201)),
      ("gradebook_12345_202610_Lab1_2026-12-01", Attempt(student: "gradebook_12345_202610_Lab1_2026-12-01")),
      ("team_1_4106_900_a", Attempt(student: "team_1", account: "4106", number: 900)),
      ("red_team_LATE_4106_900_a_111_222_b", Attempt(student: "red_team", account: "4106", isLate: true, number: 900)),
      ("LATE_anon_aB3xZ_900_a", Attempt(student: "anon_aB3xZ", isLate: true, number: 900)),
      ("Lab_roe_attempt_2026-12-01_bob_123_456_a", Attempt(student: "roe", number: 20_261_201)),
      ("Default group_assignsubmission_file", Attempt(student: "Default group")),
      ("lab_1_2_alice", Attempt(student: "lab_1_2_alice")), ("", Attempt(student: "")),
    ])
  func parsesUploadName(name: String, attempt: Attempt) {
    #expect(Attempt(named: name) == attempt)
  }

  @Test("attempts from one source are ordered by number, then by modification time")
  func ordersAttempts() {
    // `changed` is the modification time, in seconds.
    let first = Attempt(student: "a", number: 1, changed: 9)
    let second = Attempt(student: "a", number: 2, changed: 5)
    #expect(first.isBefore(second) && !second.isBefore(first) && !first.isBefore(first))
    #expect(second.isBefore(Attempt(student: "a", number: 2, changed: 6)))
    #expect(!first.hasAuthor(of: Attempt(student: "a", account: "1")))
  }

  @Test("--shard divides the submissions evenly among machines", arguments: [1, 3, 7, 20])
  func shardsAreEven(count: Int) throws {
    let submissions = Array(0..<17)
    let shards = try (1...count).map { try Shard("\($0)/\(count)").part(of: submissions) }
    #expect(shards.flatMap(\.self).sorted() == submissions)
    let sizes = shards.map(\.count).sorted()
    let spread = sizes[count - 1] - sizes[0]
    #expect(spread <= 1)
  }
}
