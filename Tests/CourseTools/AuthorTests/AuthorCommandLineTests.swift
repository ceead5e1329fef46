import Console
import TestTraits
import Testing

@testable import Course
@testable import author

/// The commands for the course's authors: `cut` generates the starters from the solutions, `handout` generates a
/// student repository, `bugs` tests the zoo, and `mutate` runs mutation testing. `--through N` includes the solutions
/// of lessons 1 to N.
@Suite("Parsing the authors' commands", .deadline)
struct AuthorCommandLineTests {
  private static let firstLesson = Lesson.all[0]

  @Test(
    "`lab cut` is parsed",
    arguments: [
      ("", CutCommand()),
      ("--check", CutCommand(check: true)),
      ("--force", CutCommand(force: true)),
      ("--check --format json", CutCommand(check: true, format: .json)),
    ])
  func cut(line: String, expected: CutCommand) throws {
    #expect(try CutCommand(parsing: arguments(in: line)) == expected)
  }

  @Test(
    "`lab handout` is parsed",
    arguments: [
      ("../raft", HandoutCommand(folder: "../raft")),
      ("--through 2 ../raft --format json", HandoutCommand(folder: "../raft", through: 2, format: .json)),
      ("../raft --through=0", HandoutCommand(folder: "../raft")),
    ])
  func handout(line: String, expected: HandoutCommand) throws {
    #expect(try HandoutCommand(parsing: arguments(in: line)) == expected)
  }

  @Test(
    "`lab bugs` is parsed",
    arguments: [
      ("1", BugsRequest(lessons: [firstLesson])),
      ("1 E01 E02 --format json", BugsRequest(lessons: [firstLesson], only: ["E01", "E02"], format: .json)),
      ("1 --sample 10", BugsRequest(lessons: [firstLesson], sample: Sample(every: 10))),
      ("1 --sample 10:9", BugsRequest(lessons: [firstLesson], sample: Sample(every: 10, from: 9))),
      ("--check", BugsRequest(lessons: Lesson.all, isCheck: true)),
      ("--write", BugsRequest(lessons: Lesson.all, writes: true)),
      ("1 --check --jobs 3", BugsRequest(lessons: [firstLesson], isCheck: true, jobs: 3)),
    ])
  func bugs(line: String, expected: BugsRequest) throws {
    #expect(try BugsRequest(parsing: arguments(in: line)) == expected)
  }

  @Test(
    "`lab mutate` is parsed",
    arguments: [
      ("1 A.swift --jobs 2", MutateRequest(lesson: firstLesson, files: ["A.swift"], jobs: 2)),
      ("1 --list --sample 10:3", MutateRequest(lesson: firstLesson, sample: Sample(every: 10, from: 3), isList: true)),
    ])
  func mutate(line: String, expected: MutateRequest) throws {
    #expect(try MutateRequest(parsing: arguments(in: line)) == expected)
  }

  @Test(
    "invalid arguments produce a one-line usage error",
    arguments: [
      ("bugs E01", "lessons are numbered 1 to \(Lesson.all.count)"),
      ("bugs 1 E01 --write", "needs the results of all bugs"),
      ("bugs 1 --check --all", "it cannot be combined with --all"),
      ("bugs 1 --only E01", "it accepts --check, --all, --write, --shrink, --search, --sample"),
      ("mutate", "needs a lesson number"),
      ("bugs 1 --sample 0", "--sample must be K (every Kth bug)"),
      ("bugs 1 --sample 10:10", "(starting at offset k, where k < K), not \"10:10\""),
      ("bugs 1 --sample 10:-1", "--sample must be K"),
      ("bugs 1 --sample 10:", "--sample must be K"),
      ("bugs 1 --sample 10:1:1", "--sample must be K"),
      ("bugs 1 --sample some", "--sample must be K"),
      ("bugs 1 E01 --sample 10", "cannot be combined with bug IDs"),
      ("handout", "handout needs a new folder"),
      ("handout a b", "unexpected argument \"b\""),
      ("handout a --through 99", "0 to \(Lesson.all.count), not \"99\""),
      ("handout a --through -1", "of at least 0"),
      ("handout a --trough 2", "; did you mean --through?"),
      ("handout a --format csv", "text or json"),
      ("cut 1", "unexpected argument \"1\""),
      ("cut --check --force", "cannot be combined with"),
      ("cut --format xml", "text or json"),
    ])
  func rejectsInvalidArguments(line: String, expectedMessage: String) throws {
    let options = arguments(in: line).dropFirst()
    let error = try #require(throws: CommandError.self) {
      switch arguments(in: line).first {
      case "cut": _ = try CutCommand(parsing: options)
      case "handout": _ = try HandoutCommand(parsing: options)
      case "bugs": _ = try BugsRequest(parsing: options)
      default: _ = try MutateRequest(parsing: options)
      }
    }
    #expect(error.kind.rawValue == 64, "the exit code must be EX_USAGE")
    #expect(error.message.contains(expectedMessage), "\(error.message)")
    #expect(!error.message.contains("\n"))
  }

  private func arguments(in line: String) -> ArraySlice<String> { line.split(separator: " ").map(String.init)[...] }
}
