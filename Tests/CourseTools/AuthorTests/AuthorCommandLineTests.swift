import Console
import TestTraits
import Testing

@testable import Course
@testable import author

@Suite("Parsing the authors' commands", .deadline)
struct AuthorCommandLineTests {
  private static let first = Lesson.all[0]

  @Test(
    "`lab cut` is parsed",
    arguments: [
      ("", CutCommand()),
      ("--check", CutCommand(check: true)),
      ("--force", CutCommand(force: true)),
      ("--check --format json", CutCommand(check: true, format: .json)),
    ])
  func cut(line: String, wanted: CutCommand) throws {
    #expect(try CutCommand(parsing: words(line)) == wanted)
  }

  @Test(
    "`lab handout` is parsed",
    arguments: [
      ("../raft", HandoutCommand(folder: "../raft")),
      ("--through 2 ../raft --format json", HandoutCommand(folder: "../raft", through: 2, format: .json)),
      ("../raft --through=0", HandoutCommand(folder: "../raft")),
    ])
  func handout(line: String, wanted: HandoutCommand) throws {
    #expect(try HandoutCommand(parsing: words(line)) == wanted)
  }

  @Test(
    "`lab bugs` is parsed",
    arguments: [
      ("1", BugsRequest(lessons: [first])),
      ("1 E01 E02 --format json", BugsRequest(lessons: [first], only: ["E01", "E02"], format: .json)),
      ("1 --sample 10", BugsRequest(lessons: [first], sample: Sample(every: 10))),
      ("1 --sample 10:9", BugsRequest(lessons: [first], sample: Sample(every: 10, from: 9))),
      ("--check", BugsRequest(lessons: Lesson.all, isCheck: true)),
      ("--write", BugsRequest(lessons: Lesson.all, writes: true)),
      ("1 --check --jobs 3", BugsRequest(lessons: [first], isCheck: true, jobs: 3)),
    ])
  func bugs(line: String, wanted: BugsRequest) throws {
    #expect(try BugsRequest(parsing: words(line)) == wanted)
  }

  @Test(
    "`lab mutate` is parsed",
    arguments: [
      ("1 A.swift --jobs 2", MutateRequest(lesson: first, files: ["A.swift"], jobs: 2)),
      ("1 --list --sample 10:3", MutateRequest(lesson: first, sample: Sample(every: 10, from: 3), isList: true)),
    ])
  func mutate(line: String, wanted: MutateRequest) throws {
    #expect(try MutateRequest(parsing: words(line)) == wanted)
  }

  @Test(
    "invalid arguments produce a one-line usage error",
    arguments: [
      ("bugs E01", "lessons are numbered 1 to \(Lesson.all.count)"),
      ("bugs 1 E01 --write", "needs the results of all bugs"),
      ("bugs 1 --check --all", "it cannot be combined with --all"),
      ("bugs 1 --only E01", "it accepts --check, --all, --write, --shrink, --search, --hints, --sample"),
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
  func refuses(line: String, accepted: String) throws {
    let rest = words(line).dropFirst()
    let problem = try #require(throws: CommandError.self) {
      switch words(line).first {
      case "cut": _ = try CutCommand(parsing: rest)
      case "handout": _ = try HandoutCommand(parsing: rest)
      case "bugs": _ = try BugsRequest(parsing: rest)
      default: _ = try MutateRequest(parsing: rest)
      }
    }
    #expect(problem.kind.rawValue == 64)
    #expect(problem.message.contains(accepted), "\(problem.message)")
    #expect(!problem.message.contains("\n"))
  }

  private func words(_ line: String) -> ArraySlice<String> { line.split(separator: " ").map(String.init)[...] }
}
